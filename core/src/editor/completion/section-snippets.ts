/**
 * Offers prepared snippets for whole sections of a TiUP topology, and for special instances such as a TiFlash Write
 * Node. The snippets follow TiDB's deployment guides.
 */
import type { Language } from '../../base/messages/catalogues';
import { type Template, tr, translate } from '../../base/messages/message';
import type { CursorContext } from '../context/context';
import { type CompletionOffer, choiceTabStop, snippetOffer } from './offer';

interface Snippet {
  readonly label: Template;
  readonly detail: Template;
  /** The section that the snippet writes, or adds an instance to. */
  readonly section: string;
  /** The snippet's lines, with tab stops. */
  readonly text: string;
}

const sectionTemplates: readonly Snippet[] = [
  {
    label: tr('global … (user and directories)'),
    section: 'global',
    detail: tr('user, SSH port and directories'),
    text: [
      'global:',
      `  user: ${choiceTabStop(1, ['tidb'])}`,
      '  ssh_port: 22',
      `  deploy_dir: ${choiceTabStop(2, ['/tidb-deploy'])}`,
      `  data_dir: ${choiceTabStop(3, ['/tidb-data'])}`,
    ].join('\n'),
  },
  {
    label: tr('server_configs … (location labels)'),
    section: 'server_configs',
    detail: tr('three replicas, spread over the zones'),
    text: [
      'server_configs:',
      '  pd:',
      `    replication.max-replicas: ${choiceTabStop(1, ['3', '5'])}`,
      `    replication.location-labels: [${choiceTabStop(2, ['zone, host'])}]`,
      `    replication.isolation-level: ${choiceTabStop(3, ['zone'])}`,
    ].join('\n'),
  },
  {
    label: tr('pd_servers … (three members)'),
    section: 'pd_servers',
    detail: tr('a quorum that survives the loss of one'),
    text: [
      'pd_servers:',
      `  - host: ${choiceTabStop(1, ['HOST1'])}`,
      `  - host: ${choiceTabStop(2, ['HOST2'])}`,
      `  - host: ${choiceTabStop(3, ['HOST3'])}`,
    ].join('\n'),
  },
  {
    label: tr('tidb_servers … (two)'),
    section: 'tidb_servers',
    detail: tr('SQL on two machines'),
    text: [
      'tidb_servers:',
      `  - host: ${choiceTabStop(1, ['HOST1'])}`,
      `  - host: ${choiceTabStop(2, ['HOST2'])}`,
    ].join('\n'),
  },
  {
    label: tr('tikv_servers … (three zones)'),
    section: 'tikv_servers',
    detail: tr('a store in each of three zones'),
    text: [
      'tikv_servers:',
      ...[1, 2, 3].flatMap((zone) => [
        `  - host: ${choiceTabStop(zone, [`HOST${zone}`])}`,
        '    config:',
        `      server.labels: { zone: z${zone}, host: h${zone} }`,
      ]),
    ].join('\n'),
  },
  {
    label: tr('tiflash_servers … (two)'),
    section: 'tiflash_servers',
    detail: tr('columnar replicas on two machines'),
    text: [
      'tiflash_servers:',
      `  - host: ${choiceTabStop(1, ['HOST1'])}`,
      `  - host: ${choiceTabStop(2, ['HOST2'])}`,
    ].join('\n'),
  },
  {
    label: tr('monitoring_servers … (with Grafana and Alertmanager)'),
    section: 'monitoring_servers',
    detail: tr('monitoring on one machine'),
    text: [
      'monitoring_servers:',
      `  - host: ${choiceTabStop(1, ['HOST'])}`,
      'grafana_servers:',
      `  - host: ${choiceTabStop(1, ['HOST'])}`,
      'alertmanager_servers:',
      `  - host: ${choiceTabStop(1, ['HOST'])}`,
    ].join('\n'),
  },
];

const specialInstanceTemplates: readonly Snippet[] = [
  {
    label: tr('TiFlash Write Node'),
    section: 'tiflash_servers',
    detail: tr('writes to S3; needs storage.s3 for all of TiFlash'),
    text: [
      `host: ${choiceTabStop(1, ['HOST'])}`,
      'config:',
      '  flash.disaggregated_mode: tiflash_write',
      `  storage.main.dir: [${choiceTabStop(2, ['/data1/tiflash'])}]`,
    ].join('\n'),
  },
  {
    label: tr('TiFlash Compute Node'),
    section: 'tiflash_servers',
    detail: tr('reads from S3 through a cache on its disk; needs storage.s3 for all of TiFlash'),
    text: [
      `host: ${choiceTabStop(1, ['HOST'])}`,
      'config:',
      '  flash.disaggregated_mode: tiflash_compute',
      `  storage.main.dir: [${choiceTabStop(2, ['/data1/tiflash'])}]`,
      `  storage.remote.cache.dir: ${choiceTabStop(3, ['/data1/tiflash/cache'])}`,
      `  storage.remote.cache.capacity: ${choiceTabStop(4, ['500000000000'])}`,
    ].join('\n'),
  },
];

/** Offers snippets for the sections that the file lacks. */
export function sectionSnippets({ cursor, cluster, language }: CursorContext): CompletionOffer[] {
  const isScaleOut = cluster?.kind === 'tiup-scale-out';
  return sectionTemplates
    .filter(
      ({ section }) => !cursor.siblingKeys.includes(section) && (!isScaleOut || section.endsWith('_servers')),
    )
    .map((snippet) => toOffer(snippet, snippet.text, language));
}

/** Offers a section's special instances, such as a TiFlash Write Node. With `startsWithDash`, each snippet starts with `- `. */
export function specialInstanceOffers(
  { language }: CursorContext,
  section: string,
  startsWithDash: boolean,
): CompletionOffer[] {
  return specialInstanceTemplates
    .filter((snippet) => snippet.section === section)
    .map((snippet) =>
      toOffer(
        snippet,
        startsWithDash ? `- ${snippet.text.replaceAll('\n', '\n  ')}` : snippet.text,
        language,
      ),
    );
}

function toOffer({ label, detail }: Snippet, text: string, language: Language): CompletionOffer {
  return snippetOffer(translate(label, language), text, translate(detail, language));
}
