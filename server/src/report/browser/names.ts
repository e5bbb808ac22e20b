import { on, prepare, swapEvent } from '../../protocol/page-events';

/** The commands as the page came with them. */
let originals = new WeakMap<Element, string>();

/** What the reader has typed, by cluster and variable. It outlasts an answer that has no such field. */
const typed = new Map<string, string>();

/** Lets a field fill its variable into all commands of its cluster. */
export function connectNames(): void {
  on('input', '[data-variable]', (field) => {
    if (field instanceof HTMLInputElement) typed.set(keyOf(field), field.value);
    fill(field.closest('.cluster') ?? document.body);
  });
  document.addEventListener(swapEvent, () => {
    originals = new WeakMap();
  });
  prepare('.cluster', (cluster) => typed.size > 0 && fill(cluster));
}

function keyOf(field: HTMLElement): string {
  return `${field.closest('.cluster')?.id} ${field.dataset.variable}`;
}

function fill(scope: Element): void {
  const values = new Map<string | undefined, string>();
  for (const field of scope.querySelectorAll<HTMLInputElement>('[data-variable]')) {
    const { variable } = field.dataset;
    const text = typed.get(keyOf(field)) ?? '';
    if (field.value !== text) field.value = text;
    const value = text.trim();
    // Anything else could mean something to a shell.
    const isWord = /^\w[\w.-]*$/.test(value);
    field.setAttribute('aria-invalid', `${value !== '' && !isWord}`);
    if (isWord) values.set(variable, variable === 'VERSION' ? value.replace(/^(?=\d)/, 'v') : value);
  }
  for (const code of scope.querySelectorAll('.command code')) {
    const original = originals.get(code) ?? code.textContent ?? '';
    originals.set(code, original);
    // A shell expands nothing in a here-document with a quoted end.
    code.textContent = original.replace(
      /<<'EOF'.*|(?<!\\)\$\{(\w+)(?::\?[^}]*)?\}/gs,
      (whole, name: string | undefined) => values.get(name) ?? whole,
    );
  }
}
