/** Asks the questions of the command *New Topology…* in quick picks. */
import { QuickInputButtons, type QuickPickItem, ThemeIcon, window } from 'vscode';
import type { TopologyQuestion } from '../../server/src/protocol/requests';
import { askEach, goBack, type NextStep } from '../webview/acts/questions';

interface AnswerItem extends QuickPickItem {
  readonly value: string;
  /** True for a typed answer that the server has refused. */
  readonly isRefused?: boolean;
}

/**
 * Asks questions until `nextStep` returns a final result instead of a question, and returns that. Returns undefined
 * if the user cancels.
 */
export function askAll<Result extends object>(nextStep: NextStep<Result>): Promise<Result | undefined> {
  // The value last chosen or typed for each question, by its id. A question that is asked again starts with it.
  const drafts = new Map<string, string>();
  return askEach(nextStep, (question, problemOf) => askQuestion(question, drafts, problemOf));
}

/**
 * Shows one question. If it has a `hint`, the user may also type an answer, which `problemOf` validates. `problem`
 * says why the previous answer was refused. Returns undefined if the user cancels.
 */
function askQuestion(
  { id, title, choices, suggested, hint, problem, step, steps }: TopologyQuestion,
  drafts: Map<string, string>,
  problemOf: (typed: string) => Promise<string | undefined>,
): Promise<string | typeof goBack | undefined> {
  const items = choices.map(
    ({ value, label, detail }): AnswerItem => ({ value, label, description: detail }),
  );
  const draft = drafts.get(id) ?? suggested;
  const preselectedItems = items.filter(({ value }) => value === draft);
  const quickPick = window.createQuickPick<AnswerItem>();
  quickPick.title = title;
  quickPick.placeholder = hint;
  quickPick.step = step;
  quickPick.totalSteps = steps;
  quickPick.ignoreFocusOut = true;
  quickPick.buttons = step > 1 ? [QuickInputButtons.Back] : [];
  quickPick.items = items;
  quickPick.activeItems = preselectedItems;
  // If the refused answer was typed, `showTyped` shows the problem in the list. Otherwise it needs a notification.
  if (problem !== undefined && (preselectedItems.length > 0 || hint === undefined))
    void window.showWarningMessage(problem);

  let isPickVisible = true;
  // Puts the typed text above the fixed choices, and adds its problem once the server has checked it.
  const showTyped = async (text: string) => {
    const typed = text.trim();
    if (typed === '') drafts.delete(id);
    else drafts.set(id, typed);
    if (typed === '' || items.some(({ label }) => label === typed)) {
      quickPick.items = items;
      return;
    }
    const item = { value: typed, label: typed, alwaysShow: true };
    quickPick.items = [{ ...item, iconPath: new ThemeIcon('edit') }, ...items];
    const detail = await problemOf(typed).catch(() => undefined);
    if (detail !== undefined && isPickVisible && quickPick.value === text)
      quickPick.items = [{ ...item, detail: `$(error) ${detail}`, isRefused: true }, ...items];
  };
  if (hint !== undefined) {
    quickPick.onDidChangeValue(showTyped);
    if (preselectedItems.length === 0 && drafts.has(id)) {
      quickPick.value = draft;
      void showTyped(draft);
    }
  }

  return new Promise((resolve) => {
    const finish = (answer: string | typeof goBack | undefined) => {
      if (typeof answer === 'string') drafts.set(id, answer);
      isPickVisible = false;
      resolve(answer);
      quickPick.dispose();
    };
    quickPick.onDidTriggerButton(() => finish(goBack));
    quickPick.onDidAccept(() => {
      const [active] = quickPick.activeItems;
      const typed = hint === undefined ? '' : quickPick.value.trim();
      // The list may lag behind fast typing, so use the typed text unless one of the fixed choices is active.
      if (active !== undefined && items.includes(active)) finish(active.value);
      else if (typed !== '' && !(active?.isRefused && active.value === typed)) finish(typed);
    });
    quickPick.onDidHide(() => finish(undefined));
    quickPick.show();
  });
}
