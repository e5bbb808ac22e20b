import { on, prepare, swapEvent } from '../../protocol/page-events';

/** The original text of each command, before names are filled in. */
let originals = new WeakMap<Element, string>();

/** The names that the user has typed, by cluster and variable. They are kept even if a newer answer lacks the field. */
const typed = new Map<string, string>();

/** Makes each name field fill its shell variable into all commands of its cluster. */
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

/** Returns the field of a variable that a command still lacks, or undefined if the command is complete. */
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
    // Accept only a plain word, because other characters could have a meaning in a shell.
    const isWord = /^\w[\w.-]*$/.test(value);
    field.setAttribute('aria-invalid', `${value !== '' && !isWord}`);
    if (isWord) values.set(variable, variable === 'VERSION' ? value.replace(/^(?=\d)/, 'v') : value);
    else lacking.push(`export ${variable}=`);
  }
  for (const code of scope.querySelectorAll('.command code')) {
    const original = originals.get(code) ?? code.textContent ?? '';
    originals.set(code, original);
    // Hide the `export` line of a variable while its field is empty, because that line would fail.
    const lines = original.split('\n').filter((line) => !lacking.some((start) => line.startsWith(start)));
    code.textContent = withValues(lines.join('\n'), values);
    code.parentElement?.toggleAttribute('hidden', lines.length === 0);
  }
}

function withValues(command: string, values: ReadonlyMap<string | undefined, string>): string {
  // Skip a here-document with a quoted delimiter, because a shell expands no variables in it.
  return command.replace(
    /<<'EOF'.*|(?<!\\)\$\{(\w+)(?::\?[^}]*)?\}/gs,
    (whole, name: string | undefined) => values.get(name) ?? whole,
  );
}
