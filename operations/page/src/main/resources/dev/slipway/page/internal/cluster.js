// The nodes, the listeners, the steps of a change, and the last verification.

import {actionButton, outcome, running} from './actions.js';
import {button, clock, code, details, element, named, note, show, span, table, warning} from './dom.js';
import {changed, contentOf, isKnown, isOld, state} from './state.js';

const NETWORK_ACTIONS = {
  cut: 'Close the connections of clients', delay: 'Delay the responses to clients by 1 s',
  drop: 'Drop the responses to clients', restore: 'End the network fault'};
/** The results of copying, by the name of the listener. */
const copied = new Map();

/** Returns what the brokers report; nothing if that is old. */
const metadata = () => isOld('topics') ? {} : state.topics;

function role(node) {
  const {controller, leader} = metadata();
  const votes = (node.role === 'controller' || node.role === 'broker') && state.status.voters.includes(node.id);
  const runs = node.state === 'running';
  const controls = votes ? (runs && leader === node.id ? 'active controller' : 'controller')
    : runs && node.role === 'broker' && !state.status.kraft && controller === node.id ? 'controller' : '';
  return [node.role === 'controller' && controls ? '' : node.role, controls].filter(Boolean).join(', ');
}

function nodeState(node) {
  const {brokers} = metadata();
  const runs = node.state === 'running';
  const isUnregistered = node.role === 'broker' && runs && brokers && !brokers.includes(node.id);
  const problems = [node.problem || (isUnregistered ? 'not registered' : ''), node.fault].filter(Boolean).join('; ');
  return span(problems || !runs ? 'bad' : isOld('status') ? 'muted' : 'good', node.state + (problems && ': ' + problems));
}

function nodeActions(node) {
  const subject = 'node ' + node.name;
  const create = (name, enabled, attributes) =>
    actionButton(name, subject, `${name}/${node.name}`, enabled, {'aria-label': `${name} ${node.name}`, ...attributes});
  const enabled = {start: node.state !== 'running', pause: node.state === 'running'};
  const row = (...content) => element('div', {class: 'buttons'}, ...content);
  return [
    row(node.actions.map(name => create(name, enabled[name] ?? node.state !== 'stopped'))),
    node.networkActions.length === 0 ? [] : row(span('muted', 'network'), node.networkActions.map(name =>
      create(name, name !== 'restore' || node.fault !== '', {title: NETWORK_ACTIONS[name]}))),
    outcome(subject)].flat();
}

function nodes() {
  const all = state.status.nodes;
  const columns = ['Name', 'Role', 'State', 'Actions'].slice(0, all.some(node => node.actions.length) ? 4 : 3);
  const planned = all.filter(node => node.role === 'broker').map(node => node.id);
  const others = planned.length ? metadata().brokers?.filter(id => !planned.includes(id)) ?? [] : [];
  return [
    table(columns, all.map(node => [node.name, role(node), nodeState(node), nodeActions(node)].slice(0, columns.length)),
      'No nodes.', all.map(node => node.name)),
    others.length ? warning(`Registered, but not in the specification: ${named('broker', others)}.`) : []];
}

async function copy(name, settings) {
  const result = await navigator.clipboard.writeText(settings).then(() => ({}), failure => ({failure: failure.message}));
  copied.set(name, result);
  changed();
  if (result.failure) return;
  setTimeout(() => {
    if (copied.get(name) === result) copied.delete(name);
    changed();
  }, 3000);
}

function listenerState({name, route, forClients}) {
  const {nodes: all, verification: report} = state.status;
  const faulty = forClients ? all.filter(node => node.fault).map(node => node.id) : [];
  if (faulty.length) return span('bad', '· network fault at ' + named('broker', faulty));
  const verified = report?.outdated || report?.doubtful ? undefined : report?.listeners[name];
  if (verified === undefined) return span('muted', '· not verified');
  return verified ? span('good', '· verified ' + route) : span('bad', '· verification failed');
}

function listener(one) {
  const {name, protocol, addresses, settings} = one;
  const result = copied.get(name);
  return element('div', {class: 'listener', 'data-key': name},
    details('listener', [name, ' ', span('muted', protocol), ' ', listenerState(one)], element('pre', {}, settings)),
    element('p', {}, code(addresses.replaceAll(',', ', '))),
    element('div', {class: 'buttons'},
      button('Copy settings', true, () => copy(name, settings), {'aria-label': 'Copy settings of ' + name}),
      element('span', {role: 'status', class: result?.failure ? 'bad' : 'good'},
        !result ? '' : result.failure ? 'Not copied. ' + result.failure : 'Copied')));
}

function steps() {
  const {completed, remaining, unfinished} = state.status;
  if (unfinished) return element('p', {class: 'outcome bad'}, 'The last change is unfinished: ' + unfinished);
  return completed.length + remaining.length === 0 ? note('No change is in progress.') : element('ol', {},
    completed.map(step => element('li', {}, span('good', 'done: '), step)),
    remaining.map((step, i) => element('li', {class: i ? 'muted' : 'current'}, (i ? 'next: ' : 'now: ') + step)));
}

function verification(report) {
  if (!report) return isKnown('status') && !running('verification') ? note('None yet.') : [];
  const [headline, ...lines] = report.text.split('\n');
  const doubt = report.outdated ? 'Nodes have changed since.' : report.doubtful ? 'It may be older than the present state of the nodes.' : '';
  return [
    details('verification', span(doubt ? 'muted' : report.passed ? 'good' : 'bad', headline), element('pre', {}, lines.join('\n'))),
    (doubt ? warning : note)(`Seen at ${clock(report.time)}. ${doubt}`)];
}

export function renderCluster() {
  show('nodes', contentOf(['status'], nodes));
  show('listeners', contentOf(['listeners'], () => state.listeners.map(listener)));
  show('steps', contentOf(['status'], steps));
  show('verification', verification(state.status.verification),
    element('div', {class: 'buttons'}, actionButton('Verify now', 'verification', 'verify'), outcome('verification')));
}
