import { on, prepare, swapEvent } from '../../protocol/page-events';

/** The commands as the page came with them. */
let originals = new WeakMap<Element, string>();

/** What the reader has typed, by cluster and variable. It outlasts an answer that has no such field. */
const typed = new Map<string, string>();

/** Lets a field fill its variable into all commands of its cluster. */
export function connectNames(): void {
  on('input', '[data-variable]', (field) => {
    if (field instanceof HTMLInputElement) typed.set(keyOf(field), field.value);
    fill(scopeOf(field));
  });
  document.addEventListener(swapEvent, () => {
    originals = new WeakMap();
  });
  prepare('.names', (fields) => fill(scopeOf(fields)));
}

/** Returns the empty field of a name that a command still lacks. */
export function fieldLacking(command: Element): HTMLElement | undefined {
  const part = command.closest('.panel') ?? document.body;
  return [...part.querySelectorAll<HTMLElement>('[data-variable]')].find(
    ({ dataset }) =>
      withValues(command.textContent ?? '', new Map([[dataset.variable, '']])) !== command.textContent,
  );
}

function scopeOf(element: Element): Element {
  return element.closest('.cluster') ?? document.body;
}

function keyOf(field: HTMLElement): string {
  return `${field.closest('.cluster')?.id} ${field.dataset.variable}`;
}

function fill(scope: Element): void {
  const values = new Map<string | undefined, string>();
  const lacking: string[] = [];
  for (const field of scope.querySelectorAll<HTMLInputElement>('[data-variable]')) {
    const { variable } = field.dataset;
    const text = typed.get(keyOf(field)) ?? '';
    if (field.value !== text) field.value = text;
    const value = text.trim();
    // Anything else could mean something to a shell.
    const isWord = /^\w[\w.-]*$/.test(value);
    field.setAttribute('aria-invalid', `${value !== '' && !isWord}`);
    if (isWord) values.set(variable, variable === 'VERSION' ? value.replace(/^(?=\d)/, 'v') : value);
    else lacking.push(`export ${variable}=`);
  }
  for (const code of scope.querySelectorAll('.command code')) {
    const original = originals.get(code) ?? code.textContent ?? '';
    originals.set(code, original);
    // The line that sets a name would only fail while its field is empty.
    const lines = original.split('\n').filter((line) => !lacking.some((start) => line.startsWith(start)));
    code.textContent = withValues(lines.join('\n'), values);
    code.parentElement?.toggleAttribute('hidden', lines.length === 0);
  }
}

function withValues(command: string, values: ReadonlyMap<string | undefined, string>): string {
  // A shell expands nothing in a here-document with a quoted end.
  return command.replace(
    /<<'EOF'.*|(?<!\\)\$\{(\w+)(?::\?[^}]*)?\}/gs,
    (whole, name: string | undefined) => values.get(name) ?? whole,
  );
}
