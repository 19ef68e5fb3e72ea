'use strict';

/** The last event of each name. */
const state = {status: {nodes: []}, listeners: [], topics: {topics: [], names: []}, groups: [], records: [], holds: []};
const errors = new Map();
const stale = new Set();
const pending = new Set();
const shown = new Map();
/** The chosen topic: its details, one page of its records, and the positions of the pages up to this one. */
const chosen = {details: null, page: null, positions: [''], request: 0};
const byId = id => document.getElementById(id);

/** Creates an element. Texts become text nodes, and are never parsed as HTML. */
function element(tag, attributes, ...children) {
  const created = document.createElement(tag);
  Object.entries(attributes).forEach(([name, value]) => created.setAttribute(name, value));
  created.append(...children.flat());
  return created;
}

const span = (style, text) => element('span', {class: style}, text);
const code = text => element('code', {}, text);
const note = text => element('p', {class: 'muted'}, text);
const details = (key, summary, ...content) =>
  element('details', {'data-key': key}, element('summary', {'data-key': 'summary ' + key}, summary), ...content);

function table(columns, rows, empty) {
  return rows.length === 0 ? note(empty) : element('table', {},
    element('thead', {}, element('tr', {}, columns.map(name => element('th', {scope: 'col'}, name)))),
    element('tbody', {}, rows.map(row =>
      element('tr', {}, row.map((cell, i) => element('td', {'data-label': columns[i]}, cell))))));
}

/** Replaces a section if it has changed, and keeps its focus and its open details. */
function show(id, ...content) {
  const next = element('div', {}, ...content);
  if (shown.get(id)?.isEqualNode(next)) return;
  shown.set(id, next.cloneNode(true));
  const focus = document.activeElement.dataset.key;
  const open = [...byId(id).querySelectorAll('[open]')].map(one => one.dataset.key);
  byId(id).replaceChildren(...next.childNodes);
  for (const one of byId(id).querySelectorAll('[data-key]')) {
    if (open.includes(one.dataset.key)) one.open = true;
    if (one.dataset.key === focus) one.focus({preventScroll: true});
  }
}

/** Creates a button that posts to a path. A disabled one keeps the focus. */
function action(label, path, enabled = true, subject = '', body = () => undefined, done = () => {}) {
  const usable = enabled && !pending.has(path);
  const button = element('button',
    {type: 'button', 'data-key': path, 'aria-disabled': !usable, 'aria-label': `${label} ${subject}`.trim()}, label);
  button.onclick = async () => {
    if (!usable) return;
    pending.add(path);
    errors.delete('action');
    render();
    try {
      const response = await fetch(path, {method: 'POST', body: body()});
      if (response.ok) done(); else errors.set('action', await response.text());
    } catch (failure) {
      errors.set('action', failure.message);
    }
    pending.delete(path);
    render();
  };
  return button;
}

function nodeRow(node) {
  const {brokers, controller, leader} = state.topics;
  const isBroker = node.role === 'broker' && node.state === 'running';
  const problem = node.problem || (isBroker && brokers && !brokers.includes(node.id) ? 'not registered' : '');
  const votes = node.role !== 'controller' && node.role !== 'broker' ? false : state.status.voters.includes(node.id);
  const controls = votes ? (leader === node.id ? 'active controller' : 'controller')
    : isBroker && !state.status.kraft && controller === node.id ? 'controller' : '';
  const role = [node.role === 'controller' && controls ? '' : node.role, controls].filter(Boolean).join(', ');
  const enabled = {start: node.state !== 'running', pause: node.state === 'running'};
  return [node.name, role,
    span(problem || node.state !== 'running' ? 'bad' : 'good', node.state + (problem && ': ' + problem)),
    node.actions.map(name => action(name, `${name}/${node.name}`, enabled[name] ?? node.state !== 'stopped', node.name))];
}

function listener({name, protocol, route, addresses, settings}) {
  const copy = element('button', {'data-key': 'copy ' + name}, 'Copy settings');
  copy.onclick = () => navigator.clipboard.writeText(settings).then(() => copy.textContent = 'Copied');
  const verified = state.status.verification?.outdated ? undefined : state.status.verification?.listeners[name];
  return [
    details('listener ' + name,
      [name, ' ', span('muted', protocol), ' ', verified === undefined ? span('muted', '· not verified')
        : span(verified ? 'good' : 'bad', verified ? '· verified ' + route : '· verification failed')],
      element('pre', {}, settings), copy),
    element('p', {}, code(addresses.replaceAll(',', ', ')))];
}

function topicRow({name, partitions}) {
  const named = (label, test) => {
    const found = partitions.filter(test).map(one => `${name}-${one.number}`);
    return found.length === 0 ? [] : element('div', {class: 'bad'},
      `${label}: ${found.slice(0, 6).join(', ')}${found.length > 6 ? ` and ${found.length - 6} more` : ''}`);
  };
  const problems = [named('no leader', one => one.leader < 0),
    named('under-replicated', one => one.inSync.length < one.replicas.length)].flat();
  return [
    details('topic ' + name, name, table(['Partition', 'Leader', 'Replicas', 'In sync', 'End'],
      partitions.map(one =>
        [one.number, one.leader < 0 ? 'none' : one.leader, one.replicas.join(), one.inSync.join(), one.end < 0 ? '?' : one.end]))),
    partitions.length,
    [...new Set(partitions.map(one => one.leader).filter(id => id >= 0))].sort((a, b) => a - b).join(', '),
    problems.length ? problems : span('good', 'all in sync')];
}

function steps({completed = [], remaining = []}) {
  return completed.length + remaining.length === 0 ? note('Complete. No change is in progress.') : element('ol', {},
    completed.map(step => element('li', {}, span('good', 'done: '), step)),
    remaining.map((step, i) => element('li', {class: i ? 'muted' : 'current'}, (i ? 'next: ' : 'now: ') + step)));
}

function verification(report) {
  const [headline, ...lines] = report.text.split('\n');
  return [
    details('verification', span(report.outdated ? 'muted' : report.passed ? 'good' : 'bad', headline), element('pre', {}, lines.join('\n'))),
    note(`Seen at ${new Date(report.time).toLocaleTimeString()}.${report.outdated ? ' Nodes have changed since.' : ''}`)];
}

/** Indents a JSON object or array. It changes only white space, so large numbers keep their digits. */
function formatted(text) {
  if (!/^\s*[[{]/.test(text) || text.length <= 60) return text;
  try {
    JSON.parse(text);
  } catch {
    return text;
  }
  let depth = 0;
  const line = () => '\n' + '  '.repeat(depth);
  return text.replace(/"(?:[^"\\]|\\.)*"|\{\s*}|\[\s*]|[[\]{},:]|\s+/g, token => {
    if (token === '{' || token === '[') return depth++, token + line();
    if (token === '}' || token === ']') return depth--, line() + token;
    return token === ',' ? ',' + line() : token === ':' ? ': ' : token.trim();
  });
}

function time(millis) {
  const date = new Date(millis);
  if (millis < 0 || !(date.getFullYear() < 10000)) return String(millis);
  const day = date.toDateString() === new Date().toDateString() ? '' : date.toLocaleDateString() + ' ';
  return day + date.toLocaleTimeString([], {hourCycle: 'h23', hour: '2-digit', minute: '2-digit', second: '2-digit', fractionalSecondDigits: 3});
}

const recordTable = (records, empty) => table(['Time', 'Partition', 'Offset', 'Key', 'Value', 'Headers'],
  records.map(one => [time(one.time), one.partition,
    one.transaction ? [one.offset, ' ', span('bad', one.transaction === 'open' ? 'not committed yet' : 'aborted')] : one.offset,
    code(one.key), code(formatted(one.value)), code(one.headers)]), empty);

function lag(group, {text, topic, partitions}) {
  return partitions ? details(`lag ${group} ${topic}`, text, table(['Partition', 'Committed', 'End', 'Lag'], partitions)) : text;
}

/** Creates a button that shows another page of the chosen topic. */
function turn(label, enabled, positions) {
  const button = element('button', {'data-key': label, 'aria-disabled': !enabled, 'aria-label': label}, label);
  button.onclick = () => enabled && search(positions());
  return button;
}

async function get(path, query) {
  const response = await fetch(`${path}?${new URLSearchParams(query)}`);
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}

/** Reads a page of the chosen topic. The response to an earlier request is ignored. */
async function search(positions = ['']) {
  const request = ++chosen.request;
  const topic = byId('topic').value;
  Object.assign(chosen, {page: null, positions}, chosen.topic === topic ? {} : {topic, details: null});
  render();
  if (!topic) return;
  const [page, found] = await Promise.all([
    get('records', {topic, text: byId('filter').value, before: positions.at(-1)}).catch(failure => ({records: [], failure: failure.message})),
    chosen.details ?? get('topic', {topic}).catch(() => null)]);
  if (request !== chosen.request) return;
  Object.assign(chosen, {page, details: found});
  render();
}

function renderRecords() {
  const topic = chosen.topic ?? '';
  const filter = byId('filter').value.trim().toLowerCase();
  const {page, positions} = chosen;
  show('topic', element('option', {value: ''}, 'latest of all topics'),
    [...new Set([...state.topics.names, topic])].filter(Boolean).map(name => element('option', {}, name)));
  byId('topic').value = topic;
  byId('send').hidden = !topic || !state.status.writable || topic.startsWith('__');
  show('sending', action('Send', 'send', true, '',
    () => new URLSearchParams({topic: chosen.topic, key: byId('key').value, value: byId('value').value}), () => search()));
  show('paging', topic ? [turn('Latest', true, () => ['']), turn('Newer', positions.length > 1, () => chosen.positions.slice(0, -1)),
    turn('Older', Boolean(page?.older), () => [...chosen.positions, chosen.page.older])] : []);
  show('records', !topic
    ? recordTable(state.records.filter(one => [one.partition, one.key, one.value, one.headers].some(text => text.toLowerCase().includes(filter))),
      filter ? 'None of the latest records. Choose a topic to search all of it.' : 'No records.')
    : !page ? note('Reading…')
      : recordTable(page.records, page.failure ?? (page.older ? 'None so far. Press Older to search on.' : 'No records.')));
  show('details', !topic || !chosen.details ? [] : [
    details('settings', 'Settings', table(['Name', 'Value', 'Set for'], chosen.details.settings, "All are Kafka's defaults.")),
    details('acls', 'ACLs', table(['Principal', 'Permission', 'Topics', 'Host'], chosen.details.acls, 'None.'))]);
}

function render() {
  const {status} = state;
  const old = name => stale.has(name) ? note('This is the last known state, since a broker is down or busy.') : [];
  document.title = byId('name').textContent = status.name ?? 'Slipway';
  show('summary', status.summary ?? '');
  show('alerts',
    state.holds.map(reason => element('p', {}, span('bad', reason),
      '. The cluster is held while this page is open. ', action('Continue', 'continue'))),
    [...errors].map(([source, text]) => element('p', {class: 'bad'}, `${source}: ${text}`)));
  const columns = ['Name', 'Role', 'State', 'Actions'].slice(0, status.nodes.some(node => node.actions.length) ? 4 : 3);
  show('nodes', table(columns, status.nodes.map(node => nodeRow(node).slice(0, columns.length)), 'No nodes.'));
  show('listeners', status.outdated ? note('Brokers or listeners have changed. Open the page of the new deployment.') : [],
    state.listeners.flatMap(listener));
  show('steps', steps(status));
  show('topics', table(['Name', 'Partitions', 'Leaders', 'Replicas'], state.topics.topics.map(topicRow), 'No topics.'),
    state.topics.omitted ? note(`${state.topics.omitted} more topics aren't shown.`) : [], old('topics'));
  show('groups', table(['Name', 'Members', 'Lag'],
    state.groups.map(group => [group.name, group.members, group.lag.map(one => lag(group.name, one))]), 'No groups.'), old('groups'));
  show('verification', status.verification ? verification(status.verification) : note('None yet.'),
    element('p', {}, action('Verify now', 'verify')));
  renderRecords();
  show('node', element('option', {value: ''}, 'none'), status.nodes.map(node => element('option', {}, node.name)));
}

async function readLog() {
  const node = byId('node').value;
  const text = node && await fetch('log/' + node).then(response => response.text(), failure => failure.message);
  if (node === byId('node').value) show('log', text);
}

async function followLog() {
  await readLog();
  setTimeout(followLog, 1000);
}

const events = new EventSource('events');
events.onopen = () => show('connection', span('good', 'Live'));
events.onerror = () => show('connection', span('bad', 'Disconnected: this is the last known state'));
events.onmessage = event => {
  const message = JSON.parse(event.data);
  const {name} = message;
  errors.delete(name);
  stale.delete(name);
  if (message.error) errors.set(name, 'not up to date: ' + message.error);
  else if (message.stale) stale.add(name);
  else state[name] = message.value;
  render();
};
let typing;
byId('filter').oninput = () => {
  clearTimeout(typing);
  if (chosen.topic) typing = setTimeout(search, 300); else render();
};
byId('topic').onchange = () => search();
byId('send').onsubmit = event => event.preventDefault();
byId('node').onchange = readLog;
followLog();
