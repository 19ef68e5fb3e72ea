// The form that sends a record.

import {seconds} from './actions.js';
import {button, byId, clock, element, show} from './dom.js';
import {changed, isConnected, post, state} from './state.js';
import {chosen, showLatest} from './viewer.js';

/** The last record: its topic, and its start or its result. */
let last = {};

const canSend = () => isConnected() && !last.started;

async function send() {
  const {topic} = chosen;
  const fields = {key: byId('key').value, value: byId('value').value};
  last = {topic, started: Date.now()};
  changed();
  try {
    const {partition, offset} = await post('send', new URLSearchParams({topic, ...fields}));
    last = {topic, style: 'good', text: `Sent at ${clock(Date.now())} to partition ${partition}, offset ${offset}.`};
    // The user may be typing the next record.
    Object.entries(fields).filter(([id, sent]) => byId(id).value === sent).forEach(([id]) => byId(id).value = '');
  } catch (failure) {
    last = {topic, style: 'bad', text: failure.message};
  }
  const reveal = () => byId('send').contains(document.activeElement) && byId('send').scrollIntoView({block: 'nearest'});
  changed();
  reveal();
  if (last.style === 'good' && topic === chosen.topic) showLatest().then(reveal);
}

export function renderSend() {
  const {topic} = chosen;
  byId('send').hidden = !topic || !state.status.writable || topic.startsWith('__');
  show('sending', button('Send', canSend(), send));
  const {style, text} = last.started ? {style: 'current', text: `Sending for ${seconds(last.started)}…`} : last;
  show('sent', last.topic === topic ? element('p', {class: 'outcome ' + style}, text) : []);
}

byId('send').onsubmit = event => {
  event.preventDefault();
  if (canSend()) send();
};
byId('send').oninput = () => {
  if (!last.started) last = {};
  renderSend();
};
