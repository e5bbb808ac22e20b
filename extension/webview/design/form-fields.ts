/** Runs inside the report's page. It reads the fields of a form of the tab *Design*, and marks the one that is refused. */

const problemId = 'edit-form-problem';

const fieldsIn = (form: HTMLElement) => [...form.querySelectorAll<HTMLElement>('[data-field]')];

/** Returns the control that holds a field's value. That is its text field, unless one of its given options is chosen. */
function controlOf(field: Element | undefined): HTMLInputElement | HTMLSelectElement | undefined {
  const selectors = field?.querySelector('[data-new]:checked')
    ? ['[type=text]']
    : ['input:checked', 'input, select'];
  return selectors.flatMap((one) => field?.querySelector<HTMLInputElement | HTMLSelectElement>(one) ?? [])[0];
}

/** Returns the values that differ from those with which the form was opened. */
export function changedValues(form: HTMLElement): Record<string, string> {
  return Object.fromEntries(
    fieldsIn(form).flatMap((field) => {
      const control = controlOf(field);
      const isChanged =
        control?.matches(':not([type=radio]), :checked') && control.value !== field.dataset.value;
      return isChanged ? [[field.dataset.field, control?.value]] : [];
    }),
  );
}

export function focusFirstField(form: HTMLElement): void {
  controlOf(fieldsIn(form)[0])?.focus({ preventScroll: true });
}

export function clearProblem(form: HTMLElement): void {
  form.querySelector(`#${problemId}`)?.remove();
  const control = form.querySelector('[aria-invalid]');
  for (const name of ['aria-invalid', 'aria-describedby']) control?.removeAttribute(name);
}

/** Shows a problem beside its field, or else at the end of the form. Text between backticks becomes code. */
export function showProblem(form: HTMLElement, problem: string, fieldId: string | undefined): void {
  const field = fieldsIn(form).find(({ dataset }) => dataset.field === fieldId);
  const line = Object.assign(document.createElement('p'), { id: problemId, role: 'alert' });
  for (const [index, textContent] of problem.split('`').entries())
    line.append(
      index % 2 === 0 ? textContent : Object.assign(document.createElement('code'), { textContent }),
    );
  (field ?? form).append(line);
  const control = controlOf(field);
  control?.setAttribute('aria-invalid', 'true');
  control?.setAttribute('aria-describedby', problemId);
  control?.focus();
}

/** Fills a field and those after it from a pasted list. A surplus stays in the last field, which then refuses it. */
export function spreadList(form: HTMLElement, event: ClipboardEvent): void {
  const words = (event.clipboardData?.getData('text/plain') ?? '').split(/[\s,;，；、]+/).filter(Boolean);
  const all = [...form.querySelectorAll('input')];
  const start = event.target instanceof HTMLInputElement ? all.indexOf(event.target) : -1;
  if (words.length < 2 || start < 0) return;
  event.preventDefault();
  for (const input of all.slice(start, start + words.length))
    input.value = words.splice(0, input === all.at(-1) ? words.length : 1).join(' ');
}
