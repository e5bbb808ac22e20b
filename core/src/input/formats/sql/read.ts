/**
 * Reads the placement statements of an SQL file and ignores all other statements. Valid statements become policies,
 * with the rules that TiDB derives from them, and TiFlash replica settings. Invalid statements become findings.
 */

import type { Finding } from '../../../base/findings/finding';
import { isNearMatch } from '../../../base/findings/nearest';
import { message } from '../../../base/messages/message';
import type { Block, Place } from '../../../base/text/tree/node';
import type {
  Attachment,
  LabelWord,
  PlacedWord,
  PlacementPolicy,
  WrittenRule,
} from '../../cluster/placement';
import type { TiflashStatement } from '../../cluster/tiflash-statements';
import { byConstraints, statesConstraints } from './by-constraints';
import { byRegions } from './by-regions';
import { readConstraintText } from './constraint-list';
import { type Draft, tidy } from './draft';
import { labelWords, tiflashWords } from './label-words';
import { asAscii, lookAlikeFindings } from './look-alikes';
import { messages, policyFinding, writeFix } from './messages';
import { type OptionName, optionNames } from './options';
import { type PolicySettings, readSettings } from './settings';
import { type PolicyStatement, placementStatements } from './statements';
import { readTiflash } from './tiflash';
import { tokensOf } from './tokens';

export interface SqlFile {
  /** The policies that exist after the last statement. */
  readonly policies: readonly PlacementPolicy[];
  readonly attachments: readonly Attachment[];
  readonly words: readonly LabelWord[];
  readonly tiflash: readonly TiflashStatement[];
  /** True if the file has statements about policies, and not only about TiFlash replicas. */
  readonly hasPolicies: boolean;
}

export interface ReadSql {
  readonly file: SqlFile;
  readonly findings: readonly Finding[];
  /** True if the file has any statement about policies or TiFlash replicas. */
  readonly isOurs: boolean;
}

/** Reads an SQL file. Never throws. */
export function readSql(written: Block): ReadSql {
  const { block, replaced } = asAscii(written);
  const tokens = [...tokensOf(block.text)];
  const { policies: statements, attachments } = placementStatements(block, tokens);
  const tiflash = readTiflash(block, tokens);
  const hasPolicies = statements.length > 0 || attachments.length > 0;
  const read = readPolicies(statements);
  const policies = read.policies.map((policy) => ({ ...policy, tables: tablesOf(policy, attachments) }));
  const names = [...statements].flatMap(({ kind, name }) =>
    kind === 'create' && name !== undefined ? [name.text] : [],
  );
  return {
    file: {
      policies,
      attachments,
      words: [...labelWords(statements), ...tiflashWords(tiflash.statements)],
      tiflash: tiflash.statements,
      hasPolicies,
    },
    findings: [
      ...lookAlikeFindings(written, block, replaced, statements, tiflash.clauses),
      ...read.findings,
      ...tiflash.findings,
      ...attachments.flatMap(({ policy }) => (policy === undefined ? [] : checkAttachment(policy, names))),
    ],
    isOurs: hasPolicies || tiflash.clauses.length > 0,
  };
}

/** Returns the tables that use a policy. The last attachment of each table counts. */
function tablesOf({ name }: PlacementPolicy, attachments: readonly Attachment[]): readonly string[] {
  const last = new Map(
    attachments.flatMap(({ target, policy }) =>
      target?.kind === 'TABLE' && target.partition === undefined
        ? [[target.name.replace(/.*\./, ''), policy]]
        : [],
    ),
  );
  return [...last].flatMap(([table, policy]) =>
    policy?.text.toLowerCase() === name.toLowerCase() ? [table] : [],
  );
}

/** The state of a policy after the statements that have been read so far. */
interface Known {
  readonly name: PlacedWord;
  readonly settings: PolicySettings;
  readonly policy: PlacementPolicy;
}

function readPolicies(statements: readonly PolicyStatement[]): {
  readonly policies: readonly PlacementPolicy[];
  readonly findings: readonly Finding[];
} {
  const known = new Map<string, Known>();
  const findings: Finding[] = [];
  for (const statement of statements) {
    const { name, kind, head } = statement;
    if (name === undefined) {
      findings.push(policyFinding(['bad-statement', 'error'], head, messages.noName));
      continue;
    }
    const key = name.text.toLowerCase();
    const before = known.get(key);
    if (kind === 'drop') {
      known.delete(key);
      continue;
    }
    findings.push(...checkName(statement, name, before));
    if (kind === 'create' && before !== undefined && statement.ifExists) continue;
    const made = readPolicy(statement, name);
    findings.push(...made.findings);
    if (kind === 'alter' && before !== undefined) findings.push(...checkLost(name, before, made.settings));
    known.set(key, { name, settings: made.settings, policy: made.policy });
  }
  return { policies: [...known.values()].map(({ policy }) => policy), findings };
}

function checkName(statement: PolicyStatement, name: PlacedWord, before: Known | undefined): Finding[] {
  const { kind, orReplace, ifExists } = statement;
  if (kind === 'create' && name.text.toLowerCase() === 'default')
    return [policyFinding(['reserved-name', 'error'], name.at, messages.reserved)];
  if (kind !== 'create' || before === undefined || orReplace || ifExists) return [];
  const related = [{ at: before.name.at, message: message(messages.first) }];
  const args = { name: name.text };
  return [policyFinding(['duplicate', 'error'], name.at, messages.duplicate, { args, related })];
}

interface MadePolicy {
  readonly settings: PolicySettings;
  readonly policy: PlacementPolicy;
  readonly findings: readonly Finding[];
}

function readPolicy(statement: PolicyStatement, name: PlacedWord): MadePolicy {
  const settings = readSettings(statement);
  const isEmpty = statement.options.length === 0 && statement.strays.length === 0;
  const empty = isEmpty ? [policyFinding(['bad-statement', 'error'], name.at, messages.noOptions)] : [];
  const preferences = survivalPreferences(settings);
  const { drafts, findings } = statesConstraints(settings)
    ? byConstraints(settings, name.at)
    : byRegions(settings, name.at);
  const all = [...empty, ...settings.findings, ...findings, ...preferences.findings];
  const isRefused = all.some(({ severity }) => severity === 'error');
  const rules = isRefused ? [] : tidy(drafts).map((draft, at) => toRule(draft, at, preferences.labels));
  return {
    settings,
    findings: all,
    policy: {
      name: name.text,
      at: name.at,
      rules,
      tables: [],
      survivalPreferences: preferences.labels,
      end: behind(statement.options.at(-1)?.whole ?? name.at),
    },
  };
}

function behind({ block, to }: Place): Place {
  return { block, from: to, to };
}

function survivalPreferences({ texts }: PolicySettings): {
  readonly labels: readonly PlacedWord[];
  readonly findings: readonly Finding[];
} {
  const option = texts.get('SURVIVAL_PREFERENCES');
  if (option === undefined) return { labels: [], findings: [] };
  const read = readConstraintText(option.literal);
  if (read.kind === 'list') return { labels: read.items, findings: [] };
  const at = option.literal.at;
  const args = { example: '"[zone, host]"' };
  return { labels: [], findings: [policyFinding(['bad-value', 'error'], at, messages.survival, { args })] };
}

/** Converts a draft to a rule. The group and the key range are placeholders, because they depend on the table. */
function toRule(draft: Draft, index: number, labels: readonly PlacedWord[]): WrittenRule {
  return {
    at: draft.at,
    countAt: draft.countAt,
    constraints: draft.constraints.map(({ places }) => places),
    locationLabels: labels.map(({ at }) => at),
    rule: {
      groupId: 'TiDB_DDL',
      id: String(index),
      index: 0,
      override: false,
      startKey: '',
      endKey: '',
      role: draft.role,
      isWitness: false,
      count: draft.count,
      labelConstraints: draft.constraints.map(({ constraint }) => constraint),
      locationLabels: labels.map(({ text }) => text),
      isolationLevel: '',
    },
  };
}

/** Reports the options that an `ALTER` drops. It replaces the whole policy and does not add to it. */
function checkLost(name: PlacedWord, before: Known, after: PolicySettings): Finding[] {
  const has = ({ texts, counts }: PolicySettings, option: OptionName) =>
    texts.has(option) || counts.has(option);
  const lost = optionNames.filter((option) => has(before.settings, option) && !has(after, option));
  if (lost.length === 0) return [];
  const args = { name: name.text, lost: lost.join(', ') };
  const related = [{ at: before.name.at, message: message(messages.before, args) }];
  return [policyFinding(['alter-replaces', 'warning'], name.at, messages.alterDrops, { args, related })];
}

/**
 * Reports an attached policy that looks like a misspelling of a policy in the file. Other names may exist in the
 * cluster.
 */
function checkAttachment(policy: PlacedWord, names: readonly string[]): Finding[] {
  if (names.some((name) => name.toLowerCase() === policy.text.toLowerCase())) return [];
  const near = names.find((name) => isNearMatch(policy.text, name) && letters(policy.text) !== letters(name));
  if (near === undefined) return [];
  const args = { name: policy.text, near };
  const fixes = [writeFix(policy.at, near)];
  return [policyFinding(['unknown-policy', 'warning'], policy.at, messages.unknownPolicy, { args, fixes })];
}

/** Returns a name without its digits, so that `p1` is not reported as a misspelling of `p2`. */
function letters(name: string): string {
  return name.toLowerCase().replace(/\d+/g, '');
}
