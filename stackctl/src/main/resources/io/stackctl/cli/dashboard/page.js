'use strict';

const byId = id => document.getElementById(id);
let cluster = { nodes: [], services: [], tasks: [] };

/** An element with a class and a text. Texts of users are only ever set as text. */
function element(name, className = '', text = '') {
  const made = document.createElement(name);
  made.className = className;
  made.textContent = text;
  return made;
}

function setText(where, text) {
  if (where.textContent !== text) where.textContent = text;
}

/** Makes a parent's children fit the items, and touches only what differs: focus, scrolling and 1,000 tiles stay as they are. */
function show(parent, items, make, fill) {
  const known = parent.known ?? new Map();
  const next = new Map();
  const ids = new Set(items.map(item => item.id));
  for (const [id, child] of known) if (!ids.has(id)) child.remove();
  let place = parent.firstElementChild;
  for (const item of items) {
    const child = known.get(item.id) ?? make(item);
    const looks = JSON.stringify(item);
    if (child.looks !== looks) {
      child.looks = looks;
      child.item = item;
      fill(child, item);
    }
    if (child === place) place = place.nextElementSibling;
    else parent.insertBefore(child, place);
    next.set(item.id, child);
  }
  parent.known = next;
}

// What is shown.

function chosen(item, ...texts) {
  const stack = byId('stack').value;
  const find = byId('find').value.trim().toLowerCase();
  return (!stack || item.stack === stack) && (!find || texts.some(text => text.toLowerCase().includes(find)));
}

function draw() {
  const nodes = new Map(cluster.nodes.map(node => [node.id, node]));
  const services = new Map(cluster.services.map(service => [service.name, service]));
  const tasks = cluster.tasks.filter(task => {
    const service = services.get(task.service);
    return service && chosen(service, task.name, nodes.get(task.node)?.name ?? '');
  });

  drawStacks();
  show(byId('services'), cluster.services.filter(service => chosen(service, service.name, service.image)), makeService, fillService);

  const waiting = { id: '', name: 'Not scheduled yet', role: '', state: '', availability: '', message: '' };
  const columns = [...cluster.nodes].sort((a, b) => a.name.localeCompare(b.name, undefined, { numeric: true }));
  if (tasks.some(task => !nodes.has(task.node))) columns.unshift(waiting);
  show(byId('nodes'), columns, makeNode, fillNode);
  for (const column of byId('nodes').children) {
    const id = column.item.id;
    const own = tasks.filter(task => (nodes.has(task.node) ? task.node : '') === id);
    column.classList.toggle('dense', own.length > 60);
    const list = column.querySelector('.tasks');
    show(list, own, makeTask, fillTask);
    // One stop for the tabulator in each column; arrows lead on from there.
    if (!list.querySelector('[tabindex="0"]')) list.querySelector('button')?.setAttribute('tabindex', '0');
  }
  drawDetails();
}

function drawStacks() {
  const select = byId('stack');
  const names = [...new Set(cluster.services.map(service => service.stack).filter(Boolean))].sort();
  if (names.join('\n') !== select.names) {
    const before = select.value;
    select.names = names.join('\n');
    select.replaceChildren(new Option('All', ''), ...names.map(name => new Option(name, name)));
    select.value = names.includes(before) ? before : '';
  }
  byId('history').hidden = !select.value;
}

function makeService() {
  const item = element('li');
  const button = element('button');
  for (const part of ['name', 'count', 'image', 'rollout']) button.append(element('span', part));
  button.addEventListener('click', () => openDetails({ service: item.item.name }));
  item.append(button);
  return item;
}

function fillService(item, service) {
  const button = item.firstElementChild;
  const failed = service.rollout === 'paused' || service.rollout === 'rolled back';
  button.className = (service.running < service.wanted ? 'short ' : '') + (failed ? 'failed' : '');
  setText(button.querySelector('.name'), service.name);
  setText(button.querySelector('.count'), service.replicas);
  setText(button.querySelector('.image'), [service.image, service.ports].filter(Boolean).join('  '));
  setText(button.querySelector('.rollout'), [service.rollout, service.why].filter(Boolean).join(': '));
}

function makeNode() {
  const column = element('section', 'node');
  column.append(element('h3'), element('p'), element('ul', 'tasks'));
  column.querySelector('.tasks').addEventListener('keydown', moveFocus);
  return column;
}

function fillNode(column, node) {
  column.classList.toggle('down', node.state === 'down');
  setText(column.querySelector('h3'), node.name);
  const words = [node.leader ? 'leader' : node.role, node.state === 'ready' ? '' : node.state,
    node.availability === 'active' ? '' : node.availability, node.message];
  setText(column.querySelector('p'), words.filter(Boolean).join(', '));
}

function makeTask() {
  const item = element('li');
  const button = element('button', 'task');
  button.tabIndex = -1;
  button.append(element('span', 'name'), ' ', element('span', 'state'));
  button.addEventListener('click', () => openDetails({ service: item.item.service, task: item.item.id }));
  item.append(button);
  return item;
}

function fillTask(item, task) {
  const button = item.firstElementChild;
  button.className = 'task ' + task.look;
  button.title = [task.name, task.state, task.why].filter(Boolean).join('\n');
  setText(button.querySelector('.name'), task.short);
  setText(button.querySelector('.state'), task.state);
}

function moveFocus(event) {
  const steps = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 };
  const step = steps[event.key];
  if (!step) return;
  const next = event.target.closest('li')[step > 0 ? 'nextElementSibling' : 'previousElementSibling'];
  if (!next) return;
  event.preventDefault();
  event.target.tabIndex = -1;
  next.firstElementChild.tabIndex = 0;
  next.firstElementChild.focus();
}

// One service, or one of its tasks.

let open = null;
let log = null;

function openDetails(what) {
  open = what;
  drawDetails();
  const service = cluster.services.find(each => each.name === what.service);
  byId('replicas').value = service?.wanted ?? '';
  followLog(what.task ?? what.service);
  if (!byId('details').open) byId('details').showModal();
}

function drawDetails() {
  if (!open) return;
  const service = cluster.services.find(each => each.name === open.service);
  const task = cluster.tasks.find(each => each.id === open.task);
  setText(byId('details-title'), task?.name ?? open.service);
  const facts = [];
  if (!service) facts.push(['State', 'removed']);
  if (open.task && !task) facts.push(['State', 'this task has ended']);
  if (task) {
    const node = cluster.nodes.find(each => each.id === task.node);
    facts.push(['State', task.state], ['Reason', task.why], ['Since', new Date(task.since).toLocaleString()], ['Node', node?.name ?? '']);
  }
  if (service) {
    facts.push(['Service', service.name], ['Tasks', service.replicas], ['Image', service.image], ['Ports', service.ports],
      ['Update', [service.rollout, service.why].filter(Boolean).join(': ')]);
    const others = cluster.tasks.filter(each => each.service === service.name && each.why && each.id !== open.task).slice(0, 20);
    if (others.length) facts.push(['Waiting', others.map(each => `${each.short}: ${each.state}, ${each.why}`).join('\n')]);
  }
  show(byId('facts'), facts.filter(fact => fact[1]).flatMap(([name, value]) =>
    [{ id: name, tag: 'dt', text: name }, { id: name + ':', tag: 'dd', text: value }]),
    item => element(item.tag), (child, item) => setText(child, item.text));
  byId('actions').hidden = !service;
  byId('replicas').parentElement.hidden = byId('scale').hidden = !service?.scales;
}

const KEPT_LINES = 2000;
const COLOURS = /\x1b\[[0-9;]*[A-Za-z]/g;

function followLog(target) {
  log?.close();
  byId('log').replaceChildren();
  log = new EventSource('logs?of=' + encodeURIComponent(target));
  log.onmessage = event => {
    const line = JSON.parse(event.data);
    const pane = byId('log');
    const atEnd = pane.scrollHeight - pane.scrollTop - pane.clientHeight < 40;
    const time = line.at ? new Date(line.at).toLocaleTimeString() + '  ' : '';
    pane.append(element('div', line.err || line.warning ? 'err' : '', time + (line.warning ?? line.text).replace(COLOURS, '')));
    while (pane.childElementCount > KEPT_LINES) pane.firstElementChild.remove();
    if (atEnd) pane.scrollTop = pane.scrollHeight;
  };
  // A log that has ended would be read again from its beginning.
  log.onerror = () => log.close();
}

byId('details').addEventListener('close', () => {
  open = null;
  log?.close();
});

// What one can do. Each asks first.

function ask(text, yes) {
  const dialog = byId('question');
  setText(byId('question-text'), text);
  setText(byId('question-yes'), yes);
  dialog.returnValue = 'no';
  dialog.showModal();
  return new Promise(done => dialog.addEventListener('close', () => done(dialog.returnValue === 'yes'), { once: true }));
}

async function order(text, yes, what) {
  if (!await ask(text, yes)) return;
  answer(`${yes} …`);
  try {
    const reply = await fetch('do?' + new URLSearchParams(what), { method: 'POST', headers: { 'X-Stackctl': 'page' } });
    const result = reply.ok ? await reply.json() : { code: 1, text: await reply.text() };
    answer(result.code === 0 ? `${yes}: accepted` : result.text.trim(), result.code !== 0);
  } catch {
    answer('stackctl dashboard is not responding. Is it still running?', true);
  }
}

byId('scale').addEventListener('click', () => {
  const { service } = open;
  const number = byId('replicas').value;
  order(`Scale ${service} to ${number} replicas?`, 'Scale', { what: 'scale', name: service, number });
});
byId('restart').addEventListener('click', () => {
  const { service } = open;
  order(`Restart ${service}? All of its tasks are replaced according to its update settings.`, 'Restart', { what: 'restart', name: service });
});
byId('rollback').addEventListener('click', () => {
  const { service } = open;
  order(`Roll back ${service} to its previous version?`, 'Roll back', { what: 'rollback', name: service });
});

byId('history').addEventListener('click', async () => {
  const stack = byId('stack').value;
  const reply = await fetch('history?' + new URLSearchParams({ stack }));
  if (!reply.ok) {
    answer((await reply.text()).trim(), true);
    return;
  }
  setText(byId('revisions-title'), `Revisions of ${stack}`);
  byId('revision-list').replaceChildren(...(await reply.json()).map((revision, place) => {
    const item = element('li');
    const words = [`${revision.Revision}`, revision.Result, revision.When, revision.Author, revision.Message];
    item.append(element('strong', '', words.filter(Boolean).join(' · ')), element('pre', '', revision.Changes.join('\n')));
    if (place > 0) {
      const back = element('button', '', `Roll back to ${revision.Revision}`);
      back.addEventListener('click', () => order(`Roll back the whole stack ${stack} to revision ${revision.Revision}?`,
        'Roll back', { what: 'restore', name: stack, number: revision.Revision }));
      item.append(back);
    }
    return item;
  }));
  byId('revisions').showModal();
});

// News.

function tell(text, trouble = false, where = byId('status')) {
  setText(where, text);
  where.classList.toggle('trouble', trouble);
}

/** What became of the last order; it stays until the next one. */
const answer = (text, trouble) => tell(text, trouble, byId('answer'));

const count = (number, one) => `${number} ${one}${number === 1 ? '' : 's'}`;

function summary() {
  const missing = cluster.services.reduce((sum, service) => sum + Math.max(0, service.wanted - service.running), 0);
  const down = cluster.nodes.filter(node => node.state === 'down').length;
  return [count(cluster.nodes.length, 'node'), count(cluster.tasks.length, 'task'), missing && `${missing} missing`, down && `${count(down, 'node')} down`]
    .filter(Boolean).join(', ');
}

let healthy = false;
const news = new EventSource('cluster');
news.onmessage = event => {
  const next = JSON.parse(event.data);
  if (next.problem) {
    healthy = false;
    tell(next.problem, true);
    return;
  }
  const before = healthy ? summary() : '';
  cluster = next;
  draw();
  if (!healthy || summary() !== before) tell(summary());
  healthy = true;
};
news.onerror = () => {
  healthy = false;
  tell('stackctl dashboard is not responding. Is it still running?', true);
};
for (const id of ['stack', 'find']) byId(id).addEventListener('input', draw);
