// The table of topics.

import {countOf, countText} from './counts.js';
import {button, element, named, note, quantity, show, span, table} from './dom.js';
import {contentOf, isConnected, isOld, state} from './state.js';
import {chosen, openTopic} from './viewer.js';

function topicState(partitions) {
  const brokers = new Map(state.status.nodes.filter(node => node.role === 'broker').map(node => [node.id, node]));
  const isDown = id => brokers.has(id) && brokers.get(id).state !== 'running';
  const problems = Object.entries({
    'no leader': one => one.leader < 0,
    "leader doesn't respond": one => one.leader >= 0 && (one.old || isDown(one.leader)),
    'network fault at the leader': one => brokers.get(one.leader)?.fault,
    'under-replicated': one => one.inSync.length < one.replicas.length || one.inSync.some(isDown),
  }).flatMap(([label, test]) => {
    const found = partitions.filter(test).map(one => one.number);
    return found.length ? element('div', {class: 'bad'}, `${label}: ${named('partition', found)}`) : [];
  });
  return problems.length ? problems : isOld('topics') ? span('muted', 'unknown') : span('good', 'all in sync');
}

const row = ({name, partitions}) => [
  button(name, isConnected(), () => openTopic(name),
    {class: 'link', 'aria-label': 'Records of ' + name, 'aria-current': name === chosen.topic}),
  countText(name),
  partitions.length,
  [...new Set(partitions.map(one => one.leader).filter(id => id >= 0))].sort((a, b) => a - b).join(', '),
  topicState(partitions)];

function content() {
  const {topics, omitted} = state.topics;
  const names = topics.map(topic => topic.name);
  return [
    element('div', {class: 'scroll'}, table(['Name', 'Records', 'Partitions', 'Leaders', 'State'], topics.map(row), 'No topics.', names)),
    names.some(name => countOf(name)?.exact === false) ? note('≤ Compacted records and transaction markers may be included.') : [],
    omitted ? note(`${quantity(omitted, 'more topic')} can be chosen under Records.`) : []];
}

export const renderTopics = () => show('topics', contentOf(['topics'], content));
