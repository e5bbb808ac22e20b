/** The commands as the page came with them. */
const originals = new WeakMap<Element, string>();

/** Lets a field fill its variable into all commands of its cluster. */
export function connectName(field: HTMLInputElement): void {
  const { variable } = field.dataset;
  const scope = field.closest('.cluster') ?? document;
  field.addEventListener('input', () => {
    const values = new Map<string | undefined, string>();
    for (const one of scope.querySelectorAll<HTMLInputElement>('[data-variable]')) {
      if (one !== field && one.dataset.variable === variable) one.value = field.value;
      const value = one.value.trim();
      // Anything else could mean something to a shell.
      const isWord = /^\w[\w.-]*$/.test(value);
      one.setAttribute('aria-invalid', `${value !== '' && !isWord}`);
      if (isWord)
        values.set(
          one.dataset.variable,
          one.dataset.variable === 'VERSION' ? value.replace(/^(?=\d)/, 'v') : value,
        );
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
  });
}
