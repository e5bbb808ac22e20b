import { completeRun } from '../../../server/src/protocol/complete-run';
import type { Run, ScenarioChoice } from '../../../server/src/protocol/requests';
import { runName } from '../../../server/src/protocol/run-name';

/** The menu of what can be played, whose first entry is that nothing is. The report's switch says how a part fails. */
export class FailureMenu {
  private choices: readonly ScenarioChoice[] | undefined;
  private runs: { readonly run: Run; readonly choice: ScenarioChoice }[] = [];
  /** The entry of what is played. */
  private value = '';
  /** Gets the next choice instead, until the menu is left. */
  private asker: ((run: Run) => void) | undefined;

  constructor(
    private readonly select: HTMLSelectElement,
    onChoose: (run: Run | undefined) => void,
  ) {
    select.addEventListener('change', async () => {
      const { asker = onChoose } = this;
      this.asker = undefined;
      const entry = this.runs[Number(select.value || -1)];
      if (entry === undefined) return onChoose(undefined);
      const run = await completeRun(
        entry.run,
        entry.choice,
        ({ title, choices: [first] }) => window.prompt(title, first) ?? undefined,
      );
      if (run === undefined) select.value = this.value;
      else asker(run);
    });
    select.addEventListener('blur', () => {
      this.asker = undefined;
    });
  }

  focus(asker?: (run: Run) => void): void {
    this.select.focus();
    this.asker = asker;
  }

  /** `name`: of what is simulated, as people say it. */
  offer(choices: readonly ScenarioChoice[], played: Run | undefined, name?: string): void {
    // A large cluster has a thousand entries, which a click in the drawing does not change.
    if (choices !== this.choices) this.fill(choices);
    const { select } = this;
    const index = played ? this.runs.findLastIndex(({ run }) => isSame(run, played)) : -1;
    select.querySelector(':scope > :disabled')?.remove();
    select.value = index < 0 ? '' : String(index);
    // Several parts at once are no entry of the menu, which must not say that nothing fails.
    if (played !== undefined && index < 0)
      select.append(Object.assign(new Option(name ?? runName(played), '', true, true), { disabled: true }));
    this.value = select.value;
  }

  private fill(choices: readonly ScenarioChoice[]): void {
    [this.choices, this.runs] = [choices, []];
    const option = (text: string, run: Run, choice: ScenarioChoice) =>
      new Option(text, String(this.runs.push({ run, choice }) - 1));
    const offered = choices.filter(({ runs }) => (runs[0]?.run.how ?? 'crash') === 'crash');
    const entries = offered.map((choice) => {
      const { label, runs } = choice;
      const [only, second] = runs;
      if (only !== undefined && second === undefined) return option(label, only.run, choice);
      const group = Object.assign(document.createElement('optgroup'), { label });
      group.append(...runs.map((one) => option(`${one.label} · ${one.detail}`, one.run, choice)));
      return group;
    });
    this.select.replaceChildren(...[...this.select.children].slice(0, 1), ...entries);
  }
}

/** The kind of failure does not count. An offer names its cluster only where there are several. */
function isSame(offered: Run, played: Run): boolean {
  const nameOf = (run: Run) => runName({ ...run, how: 'crash' });
  return nameOf(offered) === nameOf(played) && (offered.cluster ?? played.cluster) === played.cluster;
}
