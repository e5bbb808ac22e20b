/** PD reads its scheduling and replication settings from the file only at its first start; later they take pd-ctl. */

import { withSetting } from '../../../model/description/with-setting';
import { shellWord, wordOr } from '../../diagnosis/advice/shell-word';
import type { SettingChange } from '../difference/settings';
import type { Phase, RefusalKind, Runbook, StepKind } from '../runbook';

export const pdSetting: StepKind = {
  title: { en: 'Set {keys} in PD', 'zh-cn': '在 PD 中设置 {keys}' },
  before: [],
  waitFor: { en: 'pd-ctl config show has the new value.', 'zh-cn': 'pd-ctl config show 显示新值。' },
  ifSkipped: {
    en: 'Nothing changes: PD reads this from its file only when the cluster is created.',
    'zh-cn': '不会生效：PD 只在集群创建时从文件读取该配置。',
  },
  undo: { en: 'Set it back: {old}.', 'zh-cn': '改回原值：{old}。' },
  minutes: 1,
};

const recording: StepKind = {
  title: {
    en: 'Write PD’s new settings into the deployed topology',
    'zh-cn': '将 PD 的新配置写入已部署的拓扑',
  },
  before: [],
  waitFor: {
    en: 'The change is saved, and all PD members are Up.',
    'zh-cn': '修改已保存，且所有 PD 成员均为 Up。',
  },
  ifSkipped: {
    en: 'The cluster works, but its topology says something else than what is in force.',
    'zh-cn': '集群可正常工作，但拓扑与实际生效的配置不一致。',
  },
  undo: { en: 'Write the old values.', 'zh-cn': '写回原值。' },
  minutes: 1,
};

const refused = {
  byPd: {
    reason: { en: '{problem}', 'zh-cn': '{problem}' },
    instead: { en: 'Keep {subject} as it is, or correct it.', 'zh-cn': '保持 {subject} 不变，或将其改正。' },
  },
  notPlain: {
    reason: {
      en: '{subject} has no effect in the file of a running cluster, and pd-ctl config set does not take it.',
      'zh-cn': '{subject} 写在运行中集群的文件里不生效，pd-ctl config set 也不支持。',
    },
    instead: {
      en: 'Keep it as it is here. Use pd-ctl scheduler, pd-ctl store limit or placement rules.',
      'zh-cn': '此处保持不变，改用 pd-ctl scheduler、pd-ctl store limit 或放置规则。',
    },
  },
} satisfies Record<string, RefusalKind>;

/** They move copies, so the phase `placement` finds their moment. */
const placing = /^replication\.(?:max-replicas|location-labels|isolation-level|strictly-match-label)$/;
const notPlain = /^(?:label-property|schedule\.schedulers|schedule\.store-limit(?:\.|$))/;

export function isPersisted({ role, key, known }: SettingChange): boolean {
  return role === 'pd' && (known?.persisted === true || notPlain.test(key));
}

/** The value that is in force: the one that is written, else the default. */
export function valueInForce(
  { cluster }: Runbook,
  change: SettingChange,
  side: 'before' | 'after',
): string | undefined {
  return change[side] ?? change.known?.fallback(cluster.version)?.toString();
}

/** Sets a value in the runbook's cluster and returns the command, or adds PD's refusal. */
export function setInPd(book: Runbook, key: string, text: string | undefined): string {
  const changed = text === undefined ? undefined : withSetting(book.cluster, key, text);
  if (changed?.ok === false) book.refuse(refused.byPd, key, { problem: changed.problem });
  if (changed?.ok === true) book.cluster = changed.cluster;
  const name = /^replication-mode\./.test(key)
    ? [...new Set(key.split('.'))]
    : [key.replace(/^(?:schedule|replication)\./, '')];
  return book.pdCtl(
    `config set ${name.map(shellWord).join(' ')} ${text === '' ? "''" : wordOr('VALUE', text)}`,
  );
}

export const pdSettings: Phase = (book) => {
  const changes = book.difference.settings.filter((one) => isPersisted(one) && !placing.test(one.key));
  if (changes.length === 0) return;
  for (const { key, at } of changes) if (notPlain.test(key)) book.refuse(refused.notPlain, key, {}, at);
  // A mode of replication is switched on once its sites are set.
  const plain = changes
    .filter(({ key }) => !notPlain.test(key))
    .sort(
      (a, b) => Number(a.key.endsWith('.replication-mode')) - Number(b.key.endsWith('.replication-mode')),
    );
  book.add({
    kind: pdSetting,
    args: {
      keys: book.names(plain.map(({ key }) => ({ id: key }))),
      old: plain.map((one) => `${one.key} ${valueInForce(book, one, 'before') ?? "''"}`).join(', '),
    },
    commands: plain.map((one) => setInPd(book, one.key, valueInForce(book, one, 'after'))),
    operations: [book.configured('set')],
    at: plain.map(({ at }) => at),
  });
};

export const recordPdSettings: Phase = (book) => {
  const { difference, deployer, cluster } = book;
  const ofPd = difference.settings.filter(({ role }) => role === 'pd');
  const settings = ofPd.filter(isPersisted);
  // A manifest has all of PD's settings in one value, which a step for the others has written already.
  if (settings.length === 0 || (cluster.isKubernetes && settings.length < ofPd.length)) return;
  const manifests = difference.manifests.filter(
    ({ what, sets }) => what === 'config' && sets[0]?.role === 'pd',
  );
  const restarted = difference.after.instances.filter(
    (one) => one.role === 'pd' && deployer.restartsOnEdit(one),
  );
  const commands = deployer.edit({ settings, manifests }, []);
  if (commands.length > 0)
    book.add({
      kind: recording,
      args: {},
      commands,
      operations: book.restart(restarted),
      at: settings.map(({ at }) => at),
    });
};
