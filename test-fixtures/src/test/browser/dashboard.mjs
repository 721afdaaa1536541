// Clicks through the dashboard. Each line on stdout asks the calling test to change something in the cluster.
import assert from 'node:assert/strict';
import { chromium } from 'playwright-core';

const [address] = process.argv.slice(2);
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM });
const page = await browser.newPage({ viewport: { width: 1200, height: 800 } });
const mistakes = [];
page.on('pageerror', error => mistakes.push(String(error)));
page.on('console', message => { if (message.type() === 'error') mistakes.push(message.text()); });
const picture = name => page.screenshot({ path: `${process.env.PICTURES}/${name}.png` });

await page.goto(address);
const service = page.locator('#services button', { hasText: 'demo_web' });
await service.getByText('2/2').waitFor();
const tiles = page.locator('.task.running');
await tiles.nth(1).waitFor();
await picture('cluster');

// By keyboard: into the first column, and on to the next task.
await tiles.first().focus();
await page.keyboard.press('ArrowDown');
assert.equal(await page.evaluate(() => document.activeElement.textContent), await tiles.nth(1).textContent());
await page.keyboard.press('Enter');
console.log('write a log');
const log = page.locator('#log');
await log.getByText('<img src=x onerror=alert(1)> is text').waitFor();
assert.equal(await log.locator('img').count(), 0);
await page.keyboard.press('Escape');

// A failed release is displayed and then rolled back.
console.log('release what fails');
await service.getByText('paused').waitFor();
await picture('failed');
await service.click();
await page.locator('#details').getByText('missing:1').first().waitFor();
await page.getByRole('button', { name: 'Roll back' }).click();
const question = page.locator('#question');
await question.getByText('demo_web').waitFor();
await question.getByRole('button', { name: 'Cancel' }).click();
await service.getByText('paused').waitFor();
await page.getByRole('button', { name: 'Roll back' }).click();
await question.getByRole('button', { name: 'Roll back' }).click();
await page.locator('#answer', { hasText: 'accepted' }).waitFor();
await page.keyboard.press('Escape');
await service.getByText('app:2').waitFor();
await service.getByText('2/2').waitFor();
await page.waitForFunction(() => !document.querySelector('#services .rollout').textContent);

// The history of the stack.
await page.locator('#stack').selectOption('demo');
await page.getByRole('button', { name: 'History' }).click();
await page.locator('#revisions').getByText('app:1 -> app:2').waitFor();
await picture('history');
await page.keyboard.press('Escape');

// On a phone nothing is wider than the screen.
await page.setViewportSize({ width: 360, height: 700 });
assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= window.innerWidth));
await page.emulateMedia({ colorScheme: 'dark' });
await picture('phone');

assert.deepEqual(mistakes, []);
await browser.close();
