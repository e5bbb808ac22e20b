/**
 * Runs inside a webview's page. It updates an element with minimal DOM changes, to keep the focus, the scroll
 * position and the hover state.
 *
 * The package `idiomorph` tells elements apart only by their tag and id. If a new element came before them, the focused
 * button would get another action, another fold would be open, and typed text would move to another field.
 */

/**
 * Makes `old` match `fresh`. Reused elements keep their `open` attribute and user input. An element can opt out of
 * updates with the attribute `data-kept`. Inside it, only the elements with `data-of-files` are updated.
 */
export function morph(old: Element, fresh: Element): void {
  if (old.hasAttribute('data-kept')) {
    for (const block of fresh.querySelectorAll('[data-of-files]')) {
      const twin = document.getElementById(block.id);
      if (twin !== null) morph(twin, block);
    }
    return;
  }
  if (old.isEqualNode(fresh)) return;
  for (const name of old.getAttributeNames())
    if (!fresh.hasAttribute(name) && !isSetInPage(old, name)) old.removeAttribute(name);
  // Reading `attributes` would create a node for each attribute.
  for (const name of fresh.getAttributeNames()) {
    const value = fresh.getAttribute(name) ?? '';
    if (name !== 'open' && old.getAttribute(name) !== value) old.setAttribute(name, value);
  }
  if (old.hasChildNodes() || fresh.hasChildNodes()) morphChildren(old, fresh);
}

/** Returns true for an attribute that the user sets, or that the script of a picture sets again after each update. */
function isSetInPage(element: Element, name: string): boolean {
  return name === 'open' || (name === 'aria-pressed' && element.hasAttribute('data-fail'));
}

/**
 * Makes the children of `old` match those of `fresh`. An old and a fresh child are "twins" if `childrenByKey` gives
 * them the same key. The old twin is then updated in place.
 */
export function morphChildren(old: Element, fresh: Element): void {
  const freshByKey = childrenByKey(fresh);
  const oldTwinOf = new Map<Node, Element>();
  for (const [key, child] of childrenByKey(old)) {
    const twin = freshByKey.get(key);
    if (twin === undefined) child.remove();
    else oldTwinOf.set(twin, child);
  }
  let cursor: ChildNode | null = old.firstChild;
  const removeAndAdvance = (node: ChildNode) => {
    const next = node.nextSibling;
    node.remove();
    return next;
  };
  for (const child of [...fresh.childNodes]) {
    const twin = oldTwinOf.get(child);
    // Moving a reused element would make it lose the focus, so remove the text nodes before it instead.
    while (twin !== undefined && cursor instanceof Text) cursor = removeAndAdvance(cursor);
    if (cursor !== null && (cursor === twin || (cursor instanceof Text && cursor.isEqualNode(child))))
      cursor = cursor.nextSibling;
    else old.insertBefore(twin ?? child, cursor);
    if (twin !== undefined && child instanceof Element) morph(twin, child);
  }
  while (cursor !== null) cursor = removeAndAdvance(cursor);
}

/**
 * The attributes that identify an element. They include those that say what a button does, so a focused button is never
 * reused for a different action.
 */
const identifyingAttributes = [
  'id',
  'name',
  'data-fail',
  'data-part-down',
  'data-ask',
  'data-act',
  'data-variable',
  'data-cluster',
];

/**
 * Returns the children by a unique key: the tag, the first class, the identifying attributes, and a counter that tells
 * duplicates apart. Only the first class is used, because scripts append classes.
 */
function childrenByKey(parent: Element): Map<string, Element> {
  const counts = new Map<string, number>();
  const children = new Map<string, Element>();
  for (let child = parent.firstElementChild; child !== null; child = child.nextElementSibling) {
    let kind = `${child.localName}.${child.getAttribute('class')?.split(' ', 1)[0] ?? ''}`;
    for (const name of identifyingAttributes) kind += ` ${child.getAttribute(name) ?? ''}`;
    const count = counts.get(kind) ?? 0;
    counts.set(kind, count + 1);
    children.set(`${kind} ${count}`, child);
  }
  return children;
}

/**
 * Parses only the `main` element of a page. Parsing the page's styles and scripts would cause Content Security Policy
 * violations.
 */
export function mainOf(html: string): Element | null {
  const template = document.createElement('template');
  template.innerHTML = html.slice(html.indexOf('<main'), html.lastIndexOf('</main>'));
  return template.content.firstElementChild;
}
