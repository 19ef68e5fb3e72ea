// Starts the page.

import {renderCluster} from './cluster.js';
import {button, element, show, span} from './dom.js';
import {renderGroups} from './groups.js';
import {followLog, renderLog} from './log.js';
import {renderSend} from './send.js';
import {connect, errors, isConnected, isDisconnected, isOld, post, state} from './state.js';
import {renderTopics} from './topics.js';
import {followRecords, renderViewer} from './viewer.js';

function connection() {
  if (isDisconnected()) return span('bad', 'Disconnected: this is the last known state');
  if (!isConnected()) return span('muted', 'Connecting');
  return isOld(...Object.keys(state)) ? span('warning', 'Partly out of date') : span('good', 'Live');
}

function render() {
  const {name = 'Slipway', summary = ''} = state.status;
  document.title = name;
  show('name', name);
  show('summary', summary);
  show('connection', connection());
  show('alerts',
    state.holds.map(reason => element('div', {}, span('bad', reason), '. The cluster is held while this page is open. ',
      button('Continue', isConnected(), () => post('continue')))),
    [...errors].map(([source, text]) => element('div', {class: 'bad'}, `${source}: not up to date: ${text}`)));
  renderCluster();
  renderTopics();
  renderGroups();
  renderViewer();
  renderSend();
  renderLog();
}

connect(render);
setInterval(followRecords, 500);
setInterval(() => {
  followLog();
  // Running actions show their duration.
  render();
}, 1000);
