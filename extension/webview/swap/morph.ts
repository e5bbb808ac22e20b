/** This module runs inside the page. It updates an element with minimal DOM changes, to keep the focus, scroll and hover. */

/**
 * Makes `old` match `fresh`. Reused elements keep their open state and user input. An element with `data-kept` is
 * skipped.
 */
export function morph(old: Element, fresh: Element): void {
  if (old.hasAttribute('data-kept') || old.isEqualNode(fresh)) return;
  for (const name of old.getAttributeNames())
    if (name !== 'open' && !fresh.hasAttribute(name)) old.removeAttribute(name);
  for (const { name, value } of fresh.attributes)
    if (name !== 'open' && old.getAttribute(name) !== value) old.setAttribute(name, value);
  morphChildren(old, fresh);
}

export function morphChildren(old: Element, fresh: Element): void {
  const wanted = childrenByKey(fresh);
  const twins = new Map<Node, Element>();
  for (const [key, child] of childrenByKey(old)) {
    const twin = wanted.get(key);
    if (twin === undefined) child.remove();
    else twins.set(twin, child);
  }
  let at: ChildNode | null = old.firstChild;
  const drop = (node: ChildNode) => {
    const next = node.nextSibling;
    node.remove();
    return next;
  };
  for (const child of [...fresh.childNodes]) {
    const twin = twins.get(child);
    // Moving an element would make it lose the focus, so remove the text nodes before it instead.
    while (twin !== undefined && at instanceof Text) at = drop(at);
    if (at !== null && (at === twin || (at instanceof Text && at.isEqualNode(child)))) at = at.nextSibling;
    else old.insertBefore(twin ?? child, at);
    if (twin !== undefined && child instanceof Element) morph(twin, child);
  }
  while (at !== null) at = drop(at);
}

/**
 * The attributes that identify an element. They include a button's action, so the focus never moves to a different
 * action.
 */
const identities = [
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
 * Returns the children by key, numbering those of the same kind. Only the first class counts, because scripts append
 * classes.
 */
function childrenByKey(parent: Element): Map<string, Element> {
  const counts = new Map<string, number>();
  const children = new Map<string, Element>();
  for (let child = parent.firstElementChild; child !== null; child = child.nextElementSibling) {
    let kind = `${child.localName}.${child.getAttribute('class')?.split(' ', 1)[0] ?? ''}`;
    for (const name of identities) kind += ` ${child.getAttribute(name) ?? ''}`;
    const count = counts.get(kind) ?? 0;
    counts.set(kind, count + 1);
    children.set(`${kind} ${count}`, child);
  }
  return children;
}

/**
 * Parses only the `main` element of a page, because its style and script would be reported as security policy
 * violations.
 */
export function mainOf(html: string): Element | null {
  const template = document.createElement('template');
  template.innerHTML = html.slice(html.indexOf('<main'), html.lastIndexOf('</main>'));
  return template.content.firstElementChild;
}
