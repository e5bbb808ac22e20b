/** Runs inside the report's page. It reads the fields of a form of the tab *Design*, and marks the one that is refused. */

import type { EditFormParams, FieldDoubt } from '../../../server/src/protocol/edit-form';

const problemId = 'edit-form-problem';

const fieldsIn = (form: HTMLElement) => [...form.querySelectorAll<HTMLElement>('[data-field]')];

const fieldOf = (form: HTMLElement, id: string | undefined) =>
  fieldsIn(form).find(({ dataset }) => dataset.field === id);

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
  for (const line of form.querySelectorAll(`#${problemId}, .doubt, [role=status]`)) line.remove();
  const control = form.querySelector('[aria-invalid]');
  for (const name of ['aria-invalid', 'aria-describedby']) control?.removeAttribute(name);
}

/** Shows a problem beside its field, or else at the end of the form. Text between backticks becomes code. */
export function showProblem(form: HTMLElement, problem: string, fieldId: string | undefined): void {
  const field = fieldOf(form, fieldId);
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

/** Shows each doubt below its field, and returns the doubted values. */
export function showDoubts(form: HTMLElement, doubts: readonly FieldDoubt[]): Record<string, string> {
  const values = changedValues(form);
  for (const { field, text } of doubts)
    fieldOf(form, field)?.append(
      Object.assign(document.createElement('p'), { className: 'doubt', textContent: text }),
    );
  return Object.fromEntries(doubts.map(({ field }) => [field, values[field] ?? '']));
}

/** Returns the pasted text with its field, unless it is one plain word, which the browser pastes itself. */
export function pastedList({ clipboardData, target }: ClipboardEvent): EditFormParams['pasted'] {
  const text = clipboardData?.getData('text/plain') ?? '';
  const field =
    target instanceof Element ? target.closest<HTMLElement>('[data-field]')?.dataset.field : undefined;
  return field !== undefined && /[^\w.:-]|\.\d+-\d/.test(text.trim()) ? { field, text } : undefined;
}

/** Puts the texts of a pasted list into their fields, and says so below them. */
export function fillFields(form: HTMLElement, filled: Readonly<Record<string, string>>, note: string): void {
  for (const [id, text] of Object.entries(filled)) {
    const control = controlOf(fieldOf(form, id));
    if (control !== undefined) control.value = text;
  }
  form
    .querySelector('.rows')
    ?.after(Object.assign(document.createElement('p'), { role: 'status', textContent: note }));
}
