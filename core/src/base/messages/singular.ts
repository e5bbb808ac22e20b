/** Turns "1 Regions are" into "1 Region is", so that a message with a count needs no second English template. */

const countedNoun =
  /\{(\w+)\}( (?:other |more |new )?(?:Region|store|node|machine|replica|voter|peer|leader|member|Pod|zone|month|day|setting|table|row|file|wave))s\b( are\b| have\b)?/g;

const singularVerbs: Readonly<Record<string, string>> = { ' are': ' is', ' have': ' has' };

const isOne = (value: unknown) => value === 1 || value === '1';

/** Returns an English template with the singular after each hole whose argument is 1. */
export function withSingulars(template: string, args: Readonly<Record<string, unknown>>): string {
  if (!Object.values(args).some(isOne)) return template;
  return template.replace(countedNoun, (plural, hole: string, noun: string, verb = '') =>
    isOne(args[hole]) ? `{${hole}}${noun}${singularVerbs[verb] ?? ''}` : plural,
  );
}
