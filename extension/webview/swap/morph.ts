/** Runs inside the page: makes an element equal to a newer one by the smallest changes, so that focus, scroll and hover stay. */

/** Elements that stay keep whether they are open, and what the reader has typed or chosen in them. One with `data-kept` stays whole. */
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
    // An element that is moved loses the focus, so the text before it goes instead.
    while (twin !== undefined && at instanceof Text) at = drop(at);
    if (at !== null && (at === twin || (at instanceof Text && at.isEqualNode(child)))) at = at.nextSibling;
    else old.insertBefore(twin ?? child, at);
    if (twin !== undefined && child instanceof Element) morph(twin, child);
  }
  while (at !== null) at = drop(at);
}

/** A button is known by what it does, so that the focus never passes to one that does something else. */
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

/** Children of the same kind are counted. Scripts add classes at the end, so only the first one counts. */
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

/** The `main` of a whole page. Only that is parsed: the security policy would report the style and the script around it. */
export function mainOf(html: string): Element | null {
  const template = document.createElement('template');
  template.innerHTML = html.slice(html.indexOf('<main'), html.lastIndexOf('</main>'));
  return template.content.firstElementChild;
}
