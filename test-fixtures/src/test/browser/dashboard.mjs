// Uses the dashboard as an operator does: dashboard.mjs URL SCENARIO. DashboardPageTest prepares the cluster for each scenario.
// Screenshots of every view are written to $PICTURES.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { createInterface } from 'node:readline';
import { chromium } from 'playwright-core';

const DESKTOP = { width: 1200, height: 800 };
const PHONE = { width: 360, height: 740 };
/** The page notices an outage after 5 s. The rest is for a busy machine. */
const NOTICE_MILLIS = 12_000;

const [address, scenario] = process.argv.slice(2);
const replies = createInterface({ input: process.stdin })[Symbol.asyncIterator]();

/** Passes the browser's connections to the dashboard. While frozen, they stay open and silent, like those of a stopped process. */
async function startRelay({ hostname, port }) {
  const clients = new Set();
  let frozen = false;
  const server = createServer(client => {
    const upstream = connect(port, hostname);
    clients.add(client);
    if (frozen) client.cork();
    client.on('error', () => upstream.destroy()).on('close', () => upstream.destroy());
    upstream.on('error', () => client.destroy());
    client.pipe(upstream).pipe(client);
  }).listen(0, hostname).unref();
  await once(server, 'listening');
  const setFrozen = value => {
    frozen = value;
    clients.forEach(client => (frozen ? client.cork() : client.uncork()));
  };
  return {
    argument: `--host-resolver-rules=MAP ${hostname}:${port} ${hostname}:${server.address().port}`,
    freeze: () => setFrozen(true),
    thaw: () => setFrozen(false),
  };
}

const relay = scenario === 'outage' && await startRelay(new URL(address));
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM, args: relay ? [relay.argument] : [] });
const page = await browser.newPage({ viewport: DESKTOP });
page.setDefaultTimeout(60_000);

// Failed requests are expected wherever a scenario provokes them; the page's reaction is asserted there.
const errors = [];
page.on('pageerror', error => errors.push(String(error.stack)));
page.on('console', message => {
  if (message.type() === 'error' && !message.text().startsWith('Failed to load resource')) errors.push(message.text());
});

/** Asks the calling test to change the cluster, and waits until it has. */
async function ask(request) {
  console.log(request);
  assert.equal((await replies.next()).value, 'done');
}

const region = name => page.getByRole('region', { name, exact: true });
const link = (name, within = page) => within.getByRole('link', { name, exact: true }).first();
const button = (name, within = page) => within.getByRole('button', { name, exact: true });
const problem = name => page.locator(`.problem[aria-label="${name}"]`);
const row = (stack, service) => region(stack).locator('tr', { has: page.getByRole('link', { name: service, exact: true }) });
const see = (text, within = page) => within.getByText(text).first().waitFor();
const heading = name => page.getByRole('heading', { level: 1, name }).waitFor();
const dialog = page.getByRole('dialog');

async function confirm(label, notice) {
  await button(label, dialog).click();
  await see(notice, page.locator('.notices'));
  if (await button('Dismiss').isVisible()) await button('Dismiss').click();
}

/** Photographs the view in light, dark and at phone width, where nothing may be wider than the screen. */
async function photograph(name) {
  const shoot = variant => page.screenshot({ path: `${process.env.PICTURES}/${name}-${variant}.png`, fullPage: true });
  await shoot('light');
  await page.emulateMedia({ colorScheme: 'dark' });
  await shoot('dark');
  await page.emulateMedia({ colorScheme: 'light' });
  await page.setViewportSize(PHONE);
  await shoot('phone');
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= window.innerWidth), `${name} fits a phone`);
  await page.setViewportSize(DESKTOP);
}

async function reachATaskByKeyboard() {
  const tiles = page.locator('.task.running');
  await tiles.nth(1).waitFor();
  await tiles.first().focus();
  await page.keyboard.press('ArrowDown');
  assert.equal(await page.evaluate(() => document.activeElement.textContent), 'demo_web.2');
  await page.keyboard.press('Enter');
  await heading('demo_web.2');
  await ask('write a log');
  await see('<img src=x onerror=alert(1)> is text', region('Logs'));
  assert.equal(await page.locator('main img').count(), 0);
}

async function readLogs() {
  await page.goto(`${address}#/services/demo_web/logs`);
  const logs = region('Logs');
  await see('Following · 2 lines', logs);
  assert.deepEqual((await logs.locator('.source').allTextContents()).sort(), ['demo_web.1 fake', 'demo_web.2 fake']);

  await button('Pause').click();
  await ask('write an error');
  await see('Paused, 2 new lines', logs);
  assert.equal(await logs.locator('.line').count(), 2);
  await button('Resume').click();
  await see('Following · 4 lines', logs);
  const colors = await logs.locator('.text').evaluateAll(texts => texts.map(text => getComputedStyle(text).color));
  assert.equal(new Set(colors).size, 1, 'standard error has the color of standard output');
  assert.equal(await logs.getByTitle('Standard error').count(), 2);

  await logs.getByRole('searchbox').fill('REFUSED (');
  await see('2 of 4 lines', logs);
  assert.deepEqual(await logs.locator('mark').allTextContents(), ['refused (', 'refused (']);
  await see('For older lines, use stackctl logs', logs);
  await photograph('logs');
  await page.reload();
  await see('2 of 4 lines', logs);
  assert.equal(await logs.getByRole('searchbox').inputValue(), 'REFUSED (');
  await logs.getByRole('combobox').selectOption({ label: 'demo_web.2' });
  await see('1 of 2 lines', logs);
  assert.deepEqual(await logs.locator('.source').allTextContents(), ['demo_web.2 fake']);
}

async function rollBackAService() {
  await link('Overview').click();
  await ask('release what fails');
  const card = problem('demo_web');
  await see('update failed', card);
  await see('missing:1', card.locator('.reason'));
  await see('app:2 -> missing:1', card);
  await button('Roll back', card).click();
  await see('demo_web', dialog);
  await button('Cancel', dialog).click();
  await dialog.waitFor({ state: 'detached' });
  await see('update failed', card);
  await button('Roll back', card).click();
  await confirm('Roll back', 'Rolling back demo_web');
  await heading('All services have converged');
  await see('app:2', row('demo', 'web'));
  await see('2/2', row('demo', 'web'));
  await ask('check the service');
}

async function scaleAService() {
  await link('web', region('demo')).click();
  await button('Scale').click();
  const replicas = dialog.getByLabel('Replicas');
  for (const invalid of ['', '-1', '1.5', 'many']) {
    await replicas.fill(invalid);
    await replicas.press('Enter');
    await see('Enter a whole number', dialog);
  }
  await photograph('invalid');
  await ask('split a volume');
  await replicas.fill('3');
  await replicas.press('Enter');
  await see('would use separate copies', dialog);
  await Promise.all([page.waitForResponse(/\/do\?/), replicas.press('Enter')]);
  await see('would use separate copies', dialog);
  await dialog.getByLabel('This is intended').check();
  await replicas.fill('4');
  assert.ok(!await dialog.getByLabel('This is intended').isChecked(), 'consent applies to one replica count');
  await replicas.fill('3');
  await dialog.getByLabel('This is intended').check();
  await photograph('hazard');
  await replicas.press('Enter');
  await see('Scaling demo_web to 3 replicas');
  await see('3/3', page.locator('.heading'));
  assert.equal(await region('Tasks').locator('.tag').count(), 0, 'scaling makes no task old');
}

async function serviceScenario() {
  await heading('All services have converged');
  await see('2/2', row('demo', 'web'));
  assert.doesNotMatch(await page.locator('main').innerText(), /healthy/, 'nothing has a health check');
  await reachATaskByKeyboard();
  await readLogs();
  await rollBackAService();
  await scaleAService();

  await page.goto(`${address}#/stacks/demo/revisions`);
  await see('app:1 -> app:2', region('Revisions'));

  // The stack disappears while the dialog is open, so the action fails.
  await button('Roll back to 1').click();
  await ask('remove the stack');
  await button('Roll back', dialog).click();
  await see('demo', dialog.getByRole('alert'));
  await photograph('refused');
  await page.keyboard.press('Escape');
  await heading('No stack named demo');

  await link('Go to the overview').click();
  await see('No services yet');
  await photograph('empty');
  await ask('stop the server');
  await see(/Not live. This is the state at.+dashboard is not responding/, page.getByRole('alert'));
  await photograph('disconnected');
}

async function checkOverview() {
  await heading('2 services need attention');
  const card = problem('shop_api');
  await see('fatal: PAYMENT_URL is not set', card);
  assert.match(await card.locator('.version.new').textContent(), /shop\/api:2\.1\s*0 running/);
  assert.match(await card.locator('.version.old').textContent(), /shop\/api:2\.0\s*3 running/);
  await see('exited with code 1', card.locator('.reason'));
  await see(/Revision 2, deployed by .+: Add the payment provider/, card);
  await see('shop/api:2.0 -> shop/api:2.1', card);
  await see('deploy-failed', card);
  assert.equal((await card.innerText()).match(/exit\D+1/g).length, 1, 'the failure is stated once');
  assert.equal(await card.locator('button.primary').textContent(), 'Roll back');
  await see('no suitable node', problem('reports_render'));
  await see(/fake: does not satisfy node.labels.gpu.+not set on the node/, problem('reports_render'));
  assert.equal(await page.locator('.problem .since time').count(), 2);
  await see('cannot be placed', row('reports', 'render'));
  await see('1 of 1 completed', row('reports', 'migrate'));
  await see('1 failed, 2 converged, 1 idle', region('shop'));
  assert.deepEqual(await page.locator('.stack h3').allTextContents(), ['reports', 'shop', 'demo']);
  assert.equal(await row('shop', 'web').locator('a.port').getAttribute('href'), 'http://127.0.0.1:8080/');
  // The fake engine reports 64 MiB for each task.
  await see('128 MiB', row('shop', 'web'));
  const names = await page.locator('.task').allTextContents();
  assert.ok(names.includes('shop_web.1') && names.includes('demo_web.1'));
  await photograph('overview');

  await page.getByRole('searchbox').fill('postgres');
  await row('shop', 'web').waitFor({ state: 'detached' });
  assert.deepEqual(await page.locator('.services td.name').allTextContents(), ['backup', 'db']);
  await page.getByRole('searchbox').fill('');
}

async function checkStack() {
  await link('shop').click();
  await page.reload();
  await heading('shop');
  await see('fake', region('Volumes').locator('tr', { hasText: 'shop_data' }));
  await see('shop_default', region('Networks'));
  await see('0 3 1 1 *', region('Schedules'));
  await region('Usage').locator('polyline').first().waitFor({ state: 'attached' });
  await photograph('stack');
  await link('Revisions').click();
  await see('shop/api:2.0 -> shop/api:2.1');
  await photograph('revisions');
  await link('Events').click();
  await page.reload();
  await see('Add the payment provider', region('Events'));
  await photograph('events');
}

async function checkServiceTaskAndNode() {
  await link('Summary').click();
  await link('api', region('Services')).click();
  await page.reload();
  await see('256 MiB', region('Settings'));
  await see('192 MiB', region('Usage'));
  await see('fatal: PAYMENT_URL is not set');
  await photograph('service');

  await region('Ended tasks').getByRole('link').first().click();
  await page.reload();
  await see('shop/api:2.1', region('Details'));
  await see('fatal: PAYMENT_URL is not set', region('Logs'));
  await see('exit code 1', region('Events'));
  await photograph('task');

  await link('fake').click();
  await page.reload();
  await heading('fake');
  await see('shop_data', region('Volumes'));
  await see('MiB', region('Usage'));
  await photograph('node');
  await page.goto(`${address}#/nodes/nowhere`);
  await heading('This node is not in the cluster');
  await page.goto(`${address}#/nodes/fake`);
  await see('shop_data', region('Volumes'));
  await see('MiB', region('Usage'));
  await link('Nodes').click();
  await see('MiB', region('Usage'));
  await photograph('nodes');
}

/** The server responds with 502 and the manager's message when a certificate does not allow a call. */
async function checkRefusedCalls() {
  await page.route(/\/(volumes|usage)\?/, route => route.fulfill({ status: 502, body: 'permission denied\n' }));
  await page.goto(`${address}#/stacks/shop`);
  await see('Not available: permission denied', region('Volumes'));
  await see('permission denied', region('Usage'));
  await see('shop_default', region('Networks'));
  await see('update failed', region('Services'));
  await page.unrouteAll();
}

async function checkViewRole() {
  await ask('become a viewer');
  await see('Live, read-only');
  for (const [path, text] of [['services/shop_api', 'shop/api:2.0 -> shop/api:2.1'], ['stacks/shop/revisions', 'oldest retained'], ['stacks/shop', 'shop_default']]) {
    await page.goto(`${address}#/${path}`);
    await see(text);
    assert.deepEqual(await page.locator('main button').allTextContents(), [], path);
  }
  await photograph('read-only');
  await ask('become a deployer');
}

async function stackScenario() {
  await checkOverview();
  await checkStack();
  await checkServiceTaskAndNode();
  await checkRefusedCalls();
  await checkViewRole();

  const card = problem('shop_api');
  const settledOn = async image => {
    await row('Services', 'api').filter({ hasText: image }).locator('.badge.ok').waitFor();
    await card.waitFor({ state: 'detached' });
  };
  await button('Roll back', card).click();
  await confirm('Roll back', 'Rolling back shop to revision 1');
  await settledOn('shop/api:2.0');

  await ask('release a canary');
  await see('1 running', card.locator('.version.new'));
  await button('Abort', card).click();
  await confirm('Abort', 'Rolling back shop to revision 3');
  await settledOn('shop/api:2.0');

  await ask('release a canary');
  await button('Promote', card).waitFor();
  await photograph('canary');
  await button('Promote', card).click();
  await confirm('Promote', 'Promoting shop');
  await settledOn('shop/api:2.2');

  await ask('lose the node');
  await link('stackctl').click();
  await see('down', page.locator('.problem').first().and(problem('fake')));
  await see(/^for \d+ s$/, problem('fake'));
  await see('stackctl node rm fake', problem('fake'));
  await see('stackctl node add --replace fake HOST', problem('fake').locator('code'));
  await see('cannot be placed', problem('shop_api'));
  assert.equal(await button('Roll back', problem('shop_api')).count(), 0, 'a release is not to blame for a lost node');
  await ask('restart a service');
  await see('force update', problem('demo_web'));
  await ask('let time pass');
  await see('service-down', problem('demo_web'));
  assert.equal(await button('Roll back', problem('demo_web')).count(), 0, 'undoing a restart repairs nothing');
  assert.equal((await problem('demo_web').innerText()).match(/no suitable node/gi).length, 1);
  assert.doesNotMatch(await page.locator('main').innerText(), /`/);
  await photograph('node-down');
  await link('Nodes').click();
  await see('No usage from fake', region('Usage'));
}

async function backupScenario() {
  const card = problem('backup of volume shop_data');
  await heading('1 backup needs attention');
  await see('<b>disk full</b>', card);
  await link('shop').click();
  await see('5 h ago', region('Volumes'));
  await see('5 h ago', card);
  await photograph('failed-backup');

  await see('pending', region('Volumes'));
  const standby = { state: 'stale', error: '', node: 'gone', hostname: 'node2', dataAt: Date.now() - 2.5 * 3_600_000 };
  const volumes = [{ name: 'shop_data', stack: 'shop', services: [], copies: [], standby }];
  await page.route(/\/volumes\?/, route => route.fulfill({ json: { volumes, warnings: [] } }));
  await page.reload();
  await see('node2, 2 h ago', region('Volumes'));
}

const banner = page.getByRole('alert');
const live = () => see(/^Live$/, page.locator('.top'));

/** `began` is a time after which the page cannot have had a confirmation. */
async function notLive(began, explanation) {
  await banner.getByText(explanation).waitFor({ timeout: NOTICE_MILLIS });
  assert.equal(await page.locator('.connection').textContent(), 'Not live');
  assert.match(await banner.textContent(), /This is the state at .+, \d+ (s|h) ago/);
  assert.doesNotMatch(await page.locator('body').innerText(), /--stale|Following/);
  const stateAt = Date.parse(await banner.locator('time').getAttribute('datetime'));
  assert.ok(stateAt <= began && stateAt > began - NOTICE_MILLIS, `the state is dated ${began - stateAt} ms before the outage`);
  assert.ok(await button('Scale').isDisabled());
}

async function checkClusterOutages() {
  await button('Restart').click();
  await ask('lose the quorum');
  await notLive(Date.now(), 'quorum');
  assert.ok(await button('Restart', dialog).isDisabled());
  await page.keyboard.press('Escape');
  await photograph('no-quorum');
  await ask('end the outage');
  await live();

  await ask('freeze the manager');
  const frozenAt = Date.now();
  await notLive(frozenAt, 'quorum');
  // A new page gets the server's last snapshot, which is no newer for that.
  await page.reload();
  await notLive(frozenAt, 'quorum');
  await ask('end the outage');
  await live();
}

async function checkFrozenServerAndSleep() {
  relay.freeze();
  await notLive(Date.now(), 'dashboard is not responding');
  relay.thaw();
  await live();

  // During sleep, the clock advances and no timer runs.
  relay.freeze();
  const asleepAt = Date.now();
  await page.evaluate(() => {
    const { now } = Date;
    Date.now = () => now() + 2 * 3_600_000;
  });
  await notLive(asleepAt, '2 h ago');
  await photograph('after-sleep');
  // The browser's clock now differs from the server's, as it can through a forwarded port.
  relay.thaw();
  await live();
}

async function outageScenario() {
  await page.goto(`${address}#/services/demo_web/logs`);
  await live();
  await checkClusterOutages();
  await checkFrozenServerAndSleep();
}

async function staleScenario() {
  await see('2/2', row('demo', 'web'));
  await see('started with --stale', banner);
  assert.equal(await page.locator('.connection').textContent(), 'Not live');
}

const changes = dialog.getByLabel('Changes');

/** Confirms the open dialog, which the manager refuses, and closes it. */
async function confirmInVain(label, refusal) {
  await button(label, dialog).click();
  await see(refusal, dialog.getByRole('alert'));
  await button('Close', dialog).click();
  await dialog.waitFor({ state: 'detached' });
}

async function decideAboutChangingCanaries() {
  const card = problem('demo_web');
  await ask('release app:2 --canary=1');
  await button('Promote', card).click();
  await see('Promote revision 2 of demo?', dialog);
  await see('app:1 -> app:2', changes);
  await photograph('promote');
  await ask('release app:3 --canary=2 --detach');
  await confirmInVain('Promote', 'demo has changed since you saw its revision 2');
  await ask('expect app:3 app:3');
  await see('2/2', row('demo', 'web').filter({ hasText: 'app:3' }).filter({ has: page.locator('.badge.ok') }));

  await ask('release app:1 --canary=1');
  await button('Abort', card).click();
  await see('app:1 -> app:3', changes);
  await ask('release app:2 --canary=1');
  await confirmInVain('Abort', 'demo has changed since you saw its revision 4');
  await ask('expect app:2 app:3');

  await link('web', region('demo')).click();
  await see('app:2', page.locator('.heading'));
  await button('Restart').click();
  await see('during its canary', dialog);
  assert.doesNotMatch(await dialog.innerText(), /are replaced/);
  assert.deepEqual(await dialog.getByRole('button').allTextContents(), ['Close']);
  await photograph('cannot-restart');
  await button('Close', dialog).click();
  await ask('expect app:2 app:3');
  await button('Abort', card).click();
  await see('Abort revision 5 of demo?', dialog);
  await confirm('Abort', 'Rolling back demo to revision 3');
  await ask('expect app:3 app:3');
}

async function actOnAChangingService() {
  const summary = page.locator('.heading');
  await summary.locator('.badge.ok').waitFor();
  await button('Scale').click();
  await see('It is set to 2 replicas now', dialog);
  await ask('stackctl scale demo_web=1');
  await confirmInVain('Scale', 'demo_web has changed since you saw it');

  await see('1/1', summary);
  await button('Restart').click();
  await ask('stackctl stop demo_web');
  await confirmInVain('Restart', 'demo_web has changed since you saw it');
  await see('stopped', summary);
  await button('Restart').click();
  await see('is stopped, and starts with app:3', dialog);
  await confirm('Restart', 'Restarting demo_web');
  await ask('expect app:3');

  await link('Revisions').click();
  await button('Roll back to 1').click();
  await see('app:3 -> app:1', changes);
  await ask('stackctl service update --image app:2 demo_web');
  await confirmInVain('Roll back', 'demo_web has changed since you saw it');
  await ask('expect app:2');

  await button('Scale').click();
  await dialog.waitFor();
  await page.goBack();
  await dialog.waitFor({ state: 'detached' });
}

async function concurrentScenario() {
  await decideAboutChangingCanaries();
  await actOnAChangingService();
}

const revision = number => page.locator('.revision', { has: page.getByRole('heading', { name: `Revision ${number}`, exact: true }) });

async function lateScenario() {
  const card = problem('demo_web');
  await ask('release app:2 --message=Faster');
  await ask('crash');
  await button('Roll back', card).waitFor();
  await ask('stackctl scale --detach demo_web=3');
  await see('/3', row('demo', 'web'));
  await page.reload();
  await see(/Revision 2, deployed by .+: Faster/, card);
  await see('app:1 -> app:2', card);
  await button('Roll back', card).click();
  await see('app:2 -> app:1', changes);
  await see('3 -> 2', changes);
  await photograph('roll-back');
  await confirm('Roll back', 'Rolling back demo to revision 1');
  await ask('expect app:1 app:1');
  await ask('stackctl status --wait demo');

  await ask('release missing:1 --detach --message=Broken');
  await see('update failed', card);
  await ask('stackctl scale --detach demo_web=3');
  await see('3 replicas desired', card);
  await page.reload();
  await see(/Revision 4, deployed by .+: Broken/, card);
  assert.equal(await card.locator('.reason').evaluate(reason => getComputedStyle(reason, '::first-letter').textTransform), 'none');
  await button('Roll back', card).click();
  await confirm('Roll back', 'Rolling back demo to revision 3');
  await ask('stackctl status --wait demo');
  await ask('release app:2 --canary=1');
  await ask('stackctl abort demo');

  await page.goto(`${address}#/stacks/demo/revisions`);
  await see('superseded', revision(6));
  await see('rolled back by tester', revision(6));
  assert.equal(await revision(6).locator('.reason').count(), 0);
  await see('missing:1', revision(4).locator('.reason'));
  await photograph('outcomes');
  for (const [number, warning] of [[2, 'Revision 2 was rolled back by'], [4, /Revision 4 did not converge: .*missing:1/]]) {
    await button(`Roll back to ${number}`).click();
    await see(warning, dialog);
    await photograph('bad-revision');
    await button('Cancel', dialog).click();
  }

  await see('converged', revision(7));
  await button('Roll back to 5').click();
  await see('nothing', changes);
  assert.equal(await dialog.locator('.caution').count(), 0);
  await button('Roll back', dialog).click();
  await see('Nothing was changed', page.locator('.notices'));
  assert.doesNotMatch(await page.locator('.notices').innerText(), /Rolling back/);
}

/** Holds back the page's next action, and makes `change` to the cluster just before the dashboard receives it. */
const beforeNextAction = change => page.route(/\/do\?/, async route => {
  await ask(change);
  await route.continue();
}, { times: 1 });

async function interruptedScenario() {
  // The quorum is lost during a promotion. It returns with another canary, which the delayed request must not promote.
  await ask('release app:2 --canary=1');
  await button('Promote', problem('demo_web')).click();
  await beforeNextAction('lose-quorum');
  await button('Promote', dialog).click();
  await see('quorum', banner);
  await button('Close', dialog).click();
  await page.goto(`${address}#/services/demo_web/logs`);
  await see('Not live', region('Logs'));
  assert.doesNotMatch(await region('Logs').innerText(), /has ended/);
  await ask('stackctl abort demo');
  await ask('release app:2 --canary=1');
  await ask('end-outage');
  await see(/has changed since you saw its revision 2|does not have a leader/, page.locator('.notices'));
  await button('Dismiss').click();
  await ask('expect app:1 app:2');
  await live();
  await see('Following', region('Logs'));

  await button('Scale').click();
  await beforeNextAction('freeze');
  await button('Scale', dialog).click();
  await see('quorum', banner);
  await ask('stop-server');
  await see('The result is unknown', dialog.getByRole('alert'));
}

const notices = page.locator('.notices');

async function checkNoticeOfARollback() {
  await ask('release app:2');
  await see('app:2', page.locator('.heading'));
  await button('Roll back').click();
  await button('Roll back', dialog).click();
  await see('Rolling back demo to revision 1', notices);
  // The focus keeps the notice open.
  await button('Dismiss').focus();
  assert.doesNotMatch(await notices.innerText(), /leaving revision/);
  await notices.getByText('Details').click();
  await see('leaving revision 2', notices);
  await photograph('notice-details');
  await notices.getByText('Details').click();
  await photograph('notice');
  for (const colorScheme of ['dark', 'light']) {
    await page.emulateMedia({ colorScheme });
    const [text, background] = await button('Dismiss').evaluate(node => [getComputedStyle(node).color, getComputedStyle(node).backgroundColor]);
    assert.notEqual(text, background, `the label is visible in ${colorScheme} mode`);
  }
  await page.setViewportSize(PHONE);
  assert.ok((await notices.boundingBox()).height < PHONE.height / 6, 'the notice leaves the page visible');
  await page.setViewportSize(DESKTOP);
  await page.getByRole('heading', { level: 1 }).click();
  await notices.locator('.notice').waitFor({ state: 'detached' });
}

async function scaleTo(replicas) {
  await button('Scale').click();
  await dialog.getByLabel('Replicas').fill(replicas);
  await button('Scale', dialog).click();
}

async function wordingScenario() {
  await page.goto(`${address}#/services/demo_web`);
  await checkNoticeOfARollback();
  await ask('stackctl status --wait demo');
  await page.reload();
  await scaleTo('2');
  await see('The replica count of demo_web was not changed', notices);
  await page.reload();
  await scaleTo('2');
  await see('Nothing was changed', notices);

  await ask('stackctl service update --placement-pref-add spread=node.labels.zoen --replicas 1 demo_web');
  await see('1/1', page.locator('.heading'));
  await page.clock.install();
  await scaleTo('3');
  await see('spreading over node.labels.zoen', notices);
  await page.mouse.move(0, 400);
  await photograph('notice-warning');
  await page.clock.fastForward('01:00');
  await button('Dismiss').click();
  await notices.locator('.notice').waitFor({ state: 'detached' });
}

async function meetSecretHazard(number) {
  await page.reload();
  await button(`Roll back to ${number}`).click();
  await button('Roll back', dialog).click();
  await see('may have leaked', dialog);
  await see('token', changes);
}

/** No single node has a second hazard beside that of a secret, so the first response is made up. */
async function keepSecretsAndAcceptAnotherHazard() {
  const json = { code: 8, harm: 'two kinds of harm', accept: 'detach:demo_data,secret:demo_token' };
  await page.route(/\/do\?/, route => route.fulfill({ json }), { times: 1 });
  await button('Roll back to 2').click();
  await button('Roll back', dialog).click();
  await dialog.getByLabel('Keep the current secrets').check();
  await see('two kinds of harm', dialog);
  await dialog.getByLabel('This is intended').check();
  await see('app:2 -> app:1', changes);
  assert.doesNotMatch(await changes.innerText(), /token/);
  const [sent] = await Promise.all([page.waitForRequest(/\/do\?/), button('Roll back', dialog).click()]);
  assert.match(sent.url(), /accept=detach%3Ademo_data&secrets=keep$/);
  await see('Rolling back demo to revision 2', notices);
}

async function secretsScenario() {
  await ask('release app:1 first');
  await ask('release app:1 second');
  await page.goto(`${address}#/stacks/demo/revisions`);
  await meetSecretHazard(2);
  await photograph('secret-hazard');
  await dialog.getByLabel('Keep the current secrets').check();
  await see('Only secrets differ', dialog);
  assert.ok(await button('Roll back', dialog).isDisabled());
  await photograph('only-secrets');

  await ask('release app:2 second');
  await meetSecretHazard(2);
  await dialog.getByLabel('Keep the current secrets').check();
  await see('app:2 -> app:1', changes);
  await see('keeps its current secrets', dialog);
  assert.doesNotMatch(await dialog.innerText(), /token|secrets and configs/);
  await photograph('keep-secrets');
  await button('Close', dialog).click();
  await keepSecretsAndAcceptAnotherHazard();
  await ask('stackctl status --wait demo');
  await ask('expect app:1');

  await meetSecretHazard(2);
  await dialog.getByLabel('Restore the earlier secrets').check();
  await button('Roll back', dialog).click();
  await see('secret demo_token returns to its earlier value', notices.locator('.warnings'));
}

const SCENARIOS = {
  service: serviceScenario,
  stack: stackScenario,
  backup: backupScenario,
  outage: outageScenario,
  stale: staleScenario,
  concurrent: concurrentScenario,
  late: lateScenario,
  interrupted: interruptedScenario,
  wording: wordingScenario,
  secrets: secretsScenario,
};

try {
  await page.goto(address);
  await SCENARIOS[scenario]();
  assert.deepEqual(errors, []);
} catch (failure) {
  console.error(errors.join('\n'), await page.locator('body').innerText());
  throw failure;
} finally {
  await browser.close();
  process.stdin.destroy();
}
