import { completeRun } from '../../../server/src/protocol/complete-run';
import type { Run, ScenarioChoice } from '../../../server/src/protocol/requests';
import { runName } from '../../../server/src/protocol/run-name';

/** The menu of what can be played, whose first entry is that nothing is. Once a part fails, a second menu says how. */
export class FailureMenu {
  private runs: { readonly run: Run; readonly choice: ScenarioChoice }[] = [];
  /** The failure that is played, once for each kind. */
  private variants: Run[] = [];
  /** The entry of what is played. */
  private value = '';
  /** Gets the next choice instead, until the menu is left. */
  private asker: ((run: Run) => void) | undefined;

  constructor(
    private readonly select: HTMLSelectElement,
    private readonly kinds: HTMLSelectElement,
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
    kinds.addEventListener('change', () => {
      const { asker = onChoose } = this;
      this.asker = undefined;
      const run = this.variants[kinds.selectedIndex];
      if (run !== undefined) asker(run);
    });
    for (const menu of [select, kinds])
      menu.addEventListener('blur', ({ relatedTarget }) => {
        if (relatedTarget !== select && relatedTarget !== kinds) this.asker = undefined;
      });
  }

  focus(asker?: (run: Run) => void): void {
    this.select.focus();
    this.asker = asker;
  }

  /** `name`: of what is simulated, as people say it. */
  offer(choices: readonly ScenarioChoice[], played: Run | undefined, name?: string): void {
    this.runs = [];
    const option = (text: string, run: Run, choice: ScenarioChoice) => {
      const isPlayed = played !== undefined && isSame(run, played);
      return new Option(text, String(this.runs.push({ run, choice }) - 1), isPlayed, isPlayed);
    };
    const failures = choices.filter(({ runs }) => runs[0]?.run.fail !== undefined);
    const kind = failures.find(({ runs: [first] }) => first && kindOf(first.run) === kindOf(played ?? {}));
    this.offerKinds(failures, kind, played);
    const others = choices.filter((choice) => !failures.includes(choice));
    const entries = [...(kind === undefined ? [] : [kind]), ...others].map((choice) => {
      const { label, runs } = choice;
      const [only, second] = runs;
      if (only !== undefined && second === undefined) return option(label, only.run, choice);
      const group = Object.assign(document.createElement('optgroup'), { label });
      group.append(...runs.map((one) => option(`${one.label} · ${one.detail}`, one.run, choice)));
      return group;
    });
    this.select.replaceChildren(...[...this.select.children].slice(0, 1), ...entries);
    // Several parts at once are no entry of the menu, which must not say that nothing fails.
    if (played !== undefined && this.select.value === '')
      this.select.append(
        Object.assign(new Option(name ?? runName(played), '', true, true), { disabled: true }),
      );
    this.value = this.select.value;
  }

  private offerKinds(
    kinds: readonly ScenarioChoice[],
    current: ScenarioChoice | undefined,
    played?: Run,
  ): void {
    const { fail, cluster } = played ?? {};
    this.kinds.hidden = fail === undefined;
    if (fail === undefined) return;
    this.variants = kinds.map(({ runs }) => ({ ...runs[0]?.run, fail, ...(cluster && { cluster }) }));
    this.kinds.replaceChildren(
      ...kinds.map(
        (kind) => new Option(kind.label.replace(/…$/, ''), '', kind === current, kind === current),
      ),
    );
  }
}

function kindOf({ how = 'crash', writes }: Run): string {
  return writes ? 'writes' : how;
}

/** What is chosen in the drawing is a crash; an offer names its cluster only where there are several. */
function isSame(offered: Run, played: Run): boolean {
  const nameOf = (run: Run) => runName({ how: 'crash', ...run });
  return nameOf(offered) === nameOf(played) && (offered.cluster ?? played.cluster) === played.cluster;
}
