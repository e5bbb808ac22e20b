import { commands } from '../../server/src/protocol/requests';

/** The URI scheme of the rule pages. They are virtual documents, which need no file and no network. */
export const rulePageScheme = 'regionwise-rule';

/**
 * The prefix of the link that the server attaches to a diagnostic's code, as in
 * `regionwise-rule:/labels/missing-level.md`.
 */
export const rulePages = `${rulePageScheme}:/`;

const suffix = '.md';
const markdownRuleLink = new RegExp(`\\]\\(${rulePages}([\\w/-]+)\\${suffix}\\)`, 'g');

/** Returns the path of a rule's page. */
export function rulePagePath(code: string): string {
  return `/${code}${suffix}`;
}

/** Returns the code of the rule whose page has this path. */
export function ruleCode(path: string): string {
  return path.slice(1, -suffix.length);
}

/** Rewrites links to rule pages as command links, because a hover does not follow links with a custom scheme. */
export function toCommandLinks(markdown: string): string {
  return markdown.replace(markdownRuleLink, (_, code: string) => {
    const args = encodeURIComponent(JSON.stringify([code]));
    return `](command:${commands.explainRule}?${args})`;
  });
}

/** Returns one list entry for each rule, in the order of the rules' first findings and with their messages. */
export function ruleChoices(findings: readonly (readonly [code: string, message: string])[]) {
  const messageByCode = new Map<string, string>();
  for (const [code, message] of findings) if (!messageByCode.has(code)) messageByCode.set(code, message);
  return [...messageByCode].map(([label, detail]) => ({ label, detail }));
}
