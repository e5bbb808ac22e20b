import type { Role } from '#core/base/facts/roles';
import { type Language, message, render } from '#core/base/messages/message';
import { punctuation } from '#core/base/messages/punctuation';
import type { LoneResult } from '#core/model/results/results';
import { failureState } from '#core/model/results/state';
import { sentence } from './failures';
import { html, type Markup } from './markup';
import { roleName } from './role-names';
import { stateSigns, stateWords, words } from './words';

/** The script puts the name of what was chosen in the place of this. */
const nameHole = '{}';

/** What can fail alone, ready to be chosen in the drawing. */
export class Choices {
  /** What the page says of each, without its name: a thousand equal machines have one sentence. */
  readonly sentences: string[] = [];
  private readonly known = new Map<string, LoneResult>();

  constructor(
    alone: readonly LoneResult[],
    private readonly roleOf: (id: string) => Role | undefined,
    private readonly language: Language,
  ) {
    // PD compares labels without case: results may spell a domain as another of its stores does.
    for (const each of alone) this.known.set((each.domains[0] ?? '').toLowerCase(), each);
  }

  /** The ids of what falls with a domain. */
  membersOf(domain: string): readonly string[] {
    return this.known.get(domain.toLowerCase())?.members ?? [];
  }

  /** Of a part with these names: what its title says, and the attributes that make it a button; nothing where no answer is known. */
  of(
    title: string,
    domains: readonly string[],
  ): { readonly title: string; readonly button: Markup } | undefined {
    const found = domains
      .map((domain) => this.known.get(domain.toLowerCase()))
      .find((each) => each !== undefined);
    if (found === undefined) return undefined;
    const { language } = this;
    const state = failureState(found);
    // A process is what its title says.
    const isProcess = /^(?:store|pd|tidb)=/.test(found.domains[0] ?? '');
    const template = isProcess ? words.failOne : words.failThis;
    const fails = render(message(template, { domain: title, members: this.countsOf(found) }), language);
    const outcome = `${stateSigns[state]} ${stateWords[state][language]}`;
    const said = this.numberOf(sentence({ ...found, domains: [nameHole] }, language));
    return {
      title: `${fails}\n${outcome}`,
      button: html`role="button" aria-pressed="false" aria-label="${fails}" data-fail="${found.domains[0]}" data-sentence="${said}"`,
    };
  }

  /** `2 TiKV, 1 PD`. */
  private countsOf({ members }: LoneResult): string {
    const counts = new Map<string, number>();
    for (const id of members) {
      const role = this.roleOf(id);
      if (role !== undefined) counts.set(roleName(role), (counts.get(roleName(role)) ?? 0) + 1);
    }
    const isChinese = this.language === 'zh-cn';
    return [...counts]
      .map(([name, count]) => (isChinese ? `${count} 个 ${name}` : `${count} ${name}`))
      .join(punctuation[this.language].comma);
  }

  private numberOf(text: string): number {
    const known = this.sentences.indexOf(text);
    return known < 0 ? this.sentences.push(text) - 1 : known;
  }
}
