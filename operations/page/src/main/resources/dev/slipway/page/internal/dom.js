// Creates and updates elements.

const shown = new Map();

export const byId = id => document.getElementById(id);
export const number = value => value.toLocaleString('en');
export const quantity = (count, noun) => `${number(count)} ${noun}${count === 1 ? '' : 's'}`;
export const clock = millis => new Date(millis).toLocaleTimeString([], {hourCycle: 'h23'});

/** Names a few numbers, as in "partitions 0, 1 and 4 more". */
export const named = (noun, numbers) =>
  `${noun}${numbers.length > 1 ? 's' : ''} ${numbers.slice(0, 6).join(', ')}${numbers.length > 6 ? ` and ${numbers.length - 6} more` : ''}`;

/** Creates an element. Texts become text nodes, and are never parsed as HTML. */
export function element(tag, attributes, ...children) {
  const created = document.createElement(tag);
  Object.entries(attributes).forEach(([name, value]) => created.setAttribute(name, value));
  created.append(...children.flat());
  return created;
}

export const span = (style, text) => element('span', {class: style}, text);
export const code = text => element('code', {}, text);
export const note = text => element('p', {class: 'muted'}, text);
export const warning = text => element('p', {class: 'warning'}, text);
export const details = (key, summary, ...content) =>
  element('details', {'data-key': key}, element('summary', {'data-key': 'summary ' + key}, summary), ...content);

/** Creates a table. Keys identify its rows if others can be added before them. */
export function table(columns, rows, empty, keys = []) {
  return rows.length === 0 ? note(empty) : element('table', {},
    element('thead', {}, element('tr', {}, columns.map(name => element('th', {scope: 'col'}, name)))),
    element('tbody', {}, rows.map((row, r) =>
      element('tr', {'data-key': keys[r] ?? ''}, row.map((cell, i) => element('td', {'data-label': columns[i]}, cell))))));
}

/** Returns the children of a node by their name, their key, and their position among those with the same ones. */
function identified(parent) {
  const counts = new Map();
  return new Map([...parent.childNodes].map(child => {
    const kind = `${child.nodeName} ${child.dataset?.key}`;
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
    return [`${counts.get(kind)} ${kind}`, child];
  }));
}

/** Gives an element the content of another. Nodes that both have stay, with their focus, selection and open details. */
function updateChildren(parent, next) {
  const present = identified(parent);
  const wanted = identified(next);
  present.forEach((child, id) => wanted.has(id) || child.remove());
  let position = parent.firstChild;
  wanted.forEach((child, id) => {
    const kept = present.get(id);
    if (kept) update(kept, child);
    if (kept === position) position = kept.nextSibling; else parent.insertBefore(kept ?? child, position);
  });
}

function update(node, next) {
  if (node instanceof Text) {
    if (node.data !== next.data) node.data = next.data;
    return;
  }
  for (const name of new Set([...node.getAttributeNames(), ...next.getAttributeNames()])) {
    const value = next.getAttribute(name);
    if (name === 'open' || value === node.getAttribute(name)) continue;
    if (value === null) node.removeAttribute(name); else node.setAttribute(name, value);
  }
  node.onclick = next.onclick;
  updateChildren(node, next);
}

/** Updates a section if it has changed. */
export function show(id, ...content) {
  const next = element('div', {}, ...content);
  if (shown.get(id)?.isEqualNode(next)) return;
  shown.set(id, next.cloneNode(true));
  updateChildren(byId(id), next);
}

/** Creates a button. A disabled one keeps the focus. */
export function button(label, enabled, onclick, attributes = {}) {
  const created = element('button',
    {type: 'button', 'data-key': label, 'aria-disabled': !enabled, 'aria-label': label, ...attributes}, label);
  created.onclick = enabled ? () => onclick() : null;
  return created;
}
