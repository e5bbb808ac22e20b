import { shellWord } from '#core/answers';
import { type Language, message, render, sanitizeLine } from '#core/base';
import type { CollectResult } from '#core/model';

const messages = {
  head: {
    en: 'Dumps of {cluster} for `regionwise … --state {folder}`. These commands only read.',
    'zh-cn': '导出 {cluster} 的状态，供 `regionwise … --state {folder}` 使用。以下命令均为只读。',
  },
  any: { en: 'a TiDB cluster', 'zh-cn': 'TiDB 集群' },
  fill: {
    en: 'No file gives these: set them first, such as {name}=….',
    'zh-cn': '以下变量在文件中没有给出，请先设置，例如 {name}=…。',
  },
};

/** A script for a POSIX shell, with what each dump is for. */
export function collectText({ cluster, folder, dumps }: CollectResult, language: Language): string {
  const about = cluster ?? messages.any[language];
  const comment = (text: string) => `# ${sanitizeLine(text)}`;
  const blanks = new Set(dumps.flatMap(({ command }) => command.match(/(?<=\$\{)\w+(?=\})/g) ?? []));
  const [first = ''] = blanks;
  return [
    comment(render(message(messages.head, { cluster: about, folder }), language)),
    'set -eu',
    ...(blanks.size === 0
      ? []
      : [
          comment(render(message(messages.fill, { name: first }), language)),
          ...[...blanks].map((name) => `: "\${${name}:?}"`),
        ]),
    `mkdir -p ${shellWord(folder)}`,
    ...dumps.flatMap((dump) => [
      '',
      comment(dump.about),
      sanitizeLine(dump.command),
      sanitizeLine(dump.check),
    ]),
    '',
  ].join('\n');
}
