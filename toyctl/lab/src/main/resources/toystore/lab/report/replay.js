'use strict';

/* Shows the recorded world step by step. The page contains the world as JSON. */

const MAX_ROWS = 12;
const PLAY_MS = 1200;
const EVENTS = { ELECTION: 'election', CRASH: 'crash', COMMIT: 'commit' };

const world = JSON.parse(document.getElementById('world').textContent);
const views = viewsOf(world.steps);
let current = 0;
let timer = null;

/** The whole state after each step. A step only contains what it has changed. */
function viewsOf(steps) {
  const members = new Map();
  const messages = new Map();
  return steps.map(step => {
    step.changed.forEach(member => members.set(member.name, member));
    step.gone.forEach(number => messages.delete(number));
    step.sent.forEach(message => messages.set(message.number, message));
    return { members: new Map(members), messages: [...messages.values()] };
  });
}

function element(tag, attributes, ...children) {
  const created = document.createElement(tag);
  Object.entries(attributes).forEach(([name, value]) => created.setAttribute(name, value));
  created.append(...children);
  return created;
}

function upTo(index) {
  return index < 0 ? 'nothing yet' : `up to entry ${index}`;
}

/** A text that is marked if it differs from the text in the step before. */
function changing(text, before) {
  return text === before ? text : element('span', { class: 'new' }, text);
}

function facts(member) {
  return [
    ['Term', String(member.term)],
    ['Vote', member.voted_for ?? 'nobody'],
    ['Leader', member.leader ?? 'unknown'],
    ['On disk', upTo(Math.max(member.synced_index, member.saved_index))],
    ['Committed', upTo(member.commit_index)],
    ['Applied', upTo(member.applied_index)],
  ];
}

/** The content of one line of a log: the term, the command, and how safe the entry is. */
function logLine(member, index) {
  if (index < member.first_index) {
    return ['', 'deleted', 'saved'];
  }
  const entry = member.log[index - member.first_index];
  if (!entry) {
    return ['', '–', ''];
  }
  const safety = index <= member.commit_index ? 'committed'
    : index <= member.synced_index ? 'on disk' : 'in memory';
  return [String(entry.term), entry.command === null ? 'none' : String(entry.command), safety];
}

function logTable(member, before, first) {
  const head = element('tr', {},
    ...['Entry', 'Term', 'Command', 'State'].map(name => element('th', { scope: 'col' }, name)));
  const table = element('table', { 'aria-label': `Log of ${member.name}` }, head);
  for (let index = first; index < first + MAX_ROWS; index++) {
    const line = logLine(member, index);
    const old = logLine(before, index);
    const type = line[2] === 'committed' ? 'committed' : line[0] === '' ? 'none' : '';
    table.append(element('tr', { class: type }, element('td', {}, String(index)),
      ...line.map((text, column) => element('td', {}, changing(text, old[column])))));
  }
  return table;
}

function moreEntries(member, first) {
  const more = member.first_index + member.log.length - first - MAX_ROWS;
  return more > 0 ? `and ${more} more` : '';
}

/** The first line of all logs. The newest committed entry is near the top. */
function firstLine(members) {
  const committed = Math.max(...members.map(member => member.commit_index));
  const last = Math.max(...members.map(member => member.first_index + member.log.length - 1));
  return Math.max(0, Math.min(committed - 3, last - MAX_ROWS + 1));
}

function card(member, before, step, view, first) {
  const acts = step.member === member.name;
  const waiting = view.messages.filter(message => message.to === member.name);
  const sent = new Set(step.sent.map(message => message.number));
  const old = facts(before);
  return element('article', { class: `member ${member.role}${acts ? ' acts' : ''}` },
    element('h2', {}, member.name, element('span', {}, member.role)),
    logTable(member, before, first),
    element('p', { class: 'note' }, element('span', {}, moreEntries(member, first)), acts ? 'acts in this step' : ''),
    element('dl', {}, ...facts(member).flatMap(([name, value], i) =>
      [element('dt', {}, name), element('dd', {}, changing(value, old[i][1]))])),
    element('h3', {}, `Messages on their way to ${member.name}`),
    waiting.length === 0 ? element('p', { class: 'note' }, 'none')
      : element('ul', {}, ...waiting.map(message => element('li', {},
        sent.has(message.number) ? element('span', { class: 'new' }, message.text) : message.text,
        ` from ${message.from}`))));
}

// The arrows between the members

function shape(tag, attributes) {
  const created = document.createElementNS(document.getElementById('network').namespaceURI, tag);
  Object.entries(attributes).forEach(([name, value]) => created.setAttribute(name, value));
  return created;
}

/** The horizontal centre of a member's column, in a drawing that is 1000 units wide. */
function centre(name) {
  return 1000 * (world.members.indexOf(name) + 0.5) / world.members.length;
}

/** An arrow for all messages of one kind from one member to another. Arrows to the right are above. */
function arrow(kind, messages) {
  const from = centre(messages[0].from);
  const to = centre(messages[0].to);
  const direction = Math.sign(to - from);
  const height = (kind === 'gone' ? 26 : 16) * direction;
  const start = from + 14 * direction;
  const end = to - 14 * direction;
  const drawing = shape('g', { class: kind });
  drawing.append(
    shape('path', { d: `M${start} 50C${start + 40 * direction} ${50 - height} ${end - 40 * direction} ${50 - height} ${end} 50` }),
    shape('path', { class: 'head', d: `M${end} 50l${-11 * direction} ${-2 * direction}l${5 * direction} ${-7 * direction}z` }));
  const label = shape('text', { x: (from + to) / 2, y: 50 - 0.75 * height + 5 });
  label.textContent = messages.length > 1 ? String(messages.length) : '';
  drawing.append(label);
  return drawing;
}

function arrows(step, view, before) {
  const sent = new Set(step.sent.map(message => message.number));
  const gone = new Set(step.gone);
  const all = [
    ...view.messages.map(message => [sent.has(message.number) ? 'sent' : 'waiting', message]),
    ...before.messages.filter(message => gone.has(message.number)).map(message => ['gone', message]),
  ];
  const groups = Map.groupBy(all, ([kind, message]) => `${kind} ${message.from} ${message.to}`);
  return [
    ...world.members.map(name => shape('circle', { cx: centre(name), cy: 50, r: 5 })),
    ...[...groups.values()].map(group => arrow(group[0][0], group.map(([, message]) => message))),
  ];
}

function partition(step) {
  const others = world.members.filter(name => !step.cut_off.includes(name));
  return step.cut_off.length === 0 ? 'The network connects all members.'
    : `The network is divided: ${step.cut_off.join(', ')} | ${others.join(', ')}.`;
}

function find(event, from, direction) {
  for (let i = from + direction; i >= 0 && i < world.steps.length; i += direction) {
    if (world.steps[i].events.includes(event)) {
      return i;
    }
  }
  return -1;
}

function disable(button, disabled) {
  // A disabled button would lose the keyboard focus.
  button.setAttribute('aria-disabled', String(disabled));
}

function show(index) {
  current = Math.max(0, Math.min(world.steps.length - 1, index));
  const step = world.steps[current];
  const view = views[current];
  const before = views[Math.max(0, current - 1)];
  const members = [...view.members.values()];
  const first = firstLine(members);
  document.getElementById('sentence').textContent = step.text;
  document.getElementById('position').textContent =
    `Step ${current} of ${world.steps.length - 1}, time ${step.time}. ${partition(step)}`;
  const slider = document.getElementById('slider');
  slider.value = current;
  slider.setAttribute('aria-valuetext', `Step ${current}: ${step.text}`);
  document.getElementById('members').replaceChildren(
    ...members.map(member => card(member, before.members.get(member.name), step, view, first)));
  document.getElementById('network').replaceChildren(...arrows(step, view, before));
  disable(document.getElementById('back'), current === 0);
  disable(document.getElementById('forward'), current === world.steps.length - 1);
  document.querySelectorAll('[data-event]').forEach(button =>
    disable(button, find(button.dataset.event, current, Number(button.dataset.direction)) < 0));
}

function pause() {
  clearInterval(timer);
  timer = null;
  document.getElementById('play').textContent = 'Play';
}

function play() {
  if (current === world.steps.length - 1) {
    show(0);
  }
  document.getElementById('play').textContent = 'Pause';
  timer = setInterval(() => {
    show(current + 1);
    if (current === world.steps.length - 1) {
      pause();
    }
  }, PLAY_MS);
}

/** Shows a step that the reader has chosen, and stops playing. */
function go(index) {
  pause();
  show(index);
}

function jumpButtons(event, name) {
  return element('div', {}, ...[-1, 1].map(direction => {
    const text = `${direction < 0 ? 'Previous' : 'Next'} ${name}`;
    const button = element('button', { type: 'button', 'data-event': event, 'data-direction': direction }, text);
    button.addEventListener('click', () => {
      const found = find(event, current, direction);
      if (found >= 0) {
        go(found);
      }
    });
    return button;
  }));
}

/** A line that shows at which steps an event happened. */
function eventRow(event, name) {
  const marks = world.steps.flatMap((step, i) => {
    if (!step.events.includes(event)) {
      return [];
    }
    const mark = element('i', event === 'CRASH' ? { class: 'fault' } : {});
    mark.style.left = `${100 * i / Math.max(1, world.steps.length - 1)}%`;
    return [mark];
  });
  return element('div', { class: 'row span' }, element('div', { class: 'name' }, `${name} (${marks.length})`),
    element('div', { class: 'plot', 'aria-hidden': 'true' }, ...marks));
}

const KEYS = {
  ArrowLeft: () => current - 1,
  ArrowRight: () => current + 1,
  Home: () => 0,
  End: () => world.steps.length - 1,
};

document.addEventListener('keydown', event => {
  const target = KEYS[event.key];
  // The slider handles these keys itself.
  if (target && event.target.id !== 'slider' && !event.altKey && !event.ctrlKey && !event.metaKey) {
    event.preventDefault();
    go(target());
  }
});
document.getElementById('back').addEventListener('click', () => go(current - 1));
document.getElementById('forward').addEventListener('click', () => go(current + 1));
document.getElementById('play').addEventListener('click', () => (timer === null ? play() : pause()));
document.getElementById('slider').addEventListener('input', event => go(Number(event.target.value)));
document.getElementById('network').classList.toggle('many', world.members.length > 3);
document.getElementById('slider').max = world.steps.length - 1;
document.getElementById('buttons').append(
  ...Object.entries(EVENTS).map(([event, name]) => jumpButtons(event, name)));
document.getElementById('events').append(
  eventRow('ELECTION', 'Elections'), eventRow('CRASH', 'Crashes'), eventRow('COMMIT', 'Commits'));
show(0);
