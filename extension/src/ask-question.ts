/** This module asks the questions of *New Topology…* in quick picks. */
import { QuickInputButtons, type QuickPickItem, ThemeIcon, window } from 'vscode';
import type { TopologyQuestion } from '../../server/src/protocol/requests';
import { askEach, goBack, type Next } from '../webview/acts/questions';

interface Answer extends QuickPickItem {
  readonly value: string;
  /** True for a typed answer that the server has refused. */
  readonly isRefused?: boolean;
}

/** Asks questions until `next` has no more, and returns its final result. Returns undefined if the user cancels. */
export function askAll<Last extends object>(next: Next<Last>): Promise<Last | undefined> {
  // A question that is asked again starts with the value last chosen or typed for it.
  const drafts = new Map<string, string>();
  return askEach(next, (question, problemOf) => askQuestion(question, drafts, problemOf));
}

/** Shows one question, with free text input if it has a hint. Returns undefined if the user cancels. */
function askQuestion(
  { id, title, choices, suggested, hint, problem, step, steps }: TopologyQuestion,
  drafts: Map<string, string>,
  problemOf: (typed: string) => Promise<string | undefined>,
): Promise<string | typeof goBack | undefined> {
  const items = choices.map(({ value, label, detail }): Answer => ({ value, label, description: detail }));
  const draft = drafts.get(id) ?? suggested;
  const chosen = items.filter(({ value }) => value === draft);
  const pick = window.createQuickPick<Answer>();
  pick.title = title;
  pick.placeholder = hint;
  pick.step = step;
  pick.totalSteps = steps;
  pick.ignoreFocusOut = true;
  pick.buttons = step > 1 ? [QuickInputButtons.Back] : [];
  pick.items = items;
  pick.activeItems = chosen;
  if (problem !== undefined && (chosen.length > 0 || hint === undefined))
    void window.showWarningMessage(problem);

  let isOpen = true;
  const showTyped = async (text: string) => {
    const typed = text.trim();
    if (typed === '') drafts.delete(id);
    else drafts.set(id, typed);
    if (typed === '' || items.some(({ label }) => label === typed)) {
      pick.items = items;
      return;
    }
    const item = { value: typed, label: typed, alwaysShow: true };
    pick.items = [{ ...item, iconPath: new ThemeIcon('edit') }, ...items];
    const detail = await problemOf(typed).catch(() => undefined);
    if (detail !== undefined && isOpen && pick.value === text)
      pick.items = [{ ...item, detail: `$(error) ${detail}`, isRefused: true }, ...items];
  };
  if (hint !== undefined) {
    pick.onDidChangeValue(showTyped);
    if (chosen.length === 0 && drafts.has(id)) {
      pick.value = draft;
      void showTyped(draft);
    }
  }

  return new Promise((resolve) => {
    const end = (answer: string | typeof goBack | undefined) => {
      if (typeof answer === 'string') drafts.set(id, answer);
      isOpen = false;
      resolve(answer);
      pick.dispose();
    };
    pick.onDidTriggerButton(() => end(goBack));
    pick.onDidAccept(() => {
      const [active] = pick.activeItems;
      const typed = hint === undefined ? '' : pick.value.trim();
      // The list may lag behind fast typing, so use the typed text unless one of the fixed choices is active.
      if (active !== undefined && items.includes(active)) end(active.value);
      else if (typed !== '' && !(active?.isRefused && active.value === typed)) end(typed);
    });
    pick.onDidHide(() => end(undefined));
    pick.show();
  });
}
