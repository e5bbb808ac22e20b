/** What the reader of topologies reports, described for the pages. */

import type { Described } from '../../../../base/findings/described';
import { tr } from '../../../../base/messages/message';

const parser = 'pingcap/tiup pkg/cluster/spec/parse_topology.go (yaml.v3, KnownFields)';
const reference = 'docs.pingcap.com/tidb/stable/tiup-cluster-topology-reference';

const members = `pd_servers:
  - host: 10.0.1.1
tidb_servers:
  - host: 10.0.1.2
`;

const strict = tr('TiUP decodes topologies strictly and refuses the whole file, so nothing is deployed.');

export const topologyCodes: readonly Described[] = [
  {
    code: 'tiup/unknown-section',
    severity: 'error',
    title: tr('A section that TiUP does not know'),
    why: strict,
    sources: [parser, reference],
    example: {
      bad: `${members}tikv_server:\n  - host: 10.0.1.3\n`,
      good: `${members}tikv_servers:\n  - host: 10.0.1.3\n`,
    },
  },
  {
    code: 'tiup/unknown-field',
    severity: 'error',
    title: tr('A field that TiUP does not know'),
    why: strict,
    sources: [parser, reference, 'pingcap/tiup v1.16.5: the field “imported” is gone'],
    example: {
      bad: `${members}tikv_servers:\n  - host: 10.0.1.3\n    prot: 20161\n`,
      good: `${members}tikv_servers:\n  - host: 10.0.1.3\n    port: 20161\n`,
    },
  },
  {
    code: 'tiup/newer-field',
    severity: 'warning',
    title: tr('A field of a newer TiUP'),
    why: tr('An older TiUP refuses the whole file, as with any field that it does not know.'),
    sources: [reference],
    example: {
      bad: `${members}monitoring_servers:\n  - host: 10.0.1.3\n    external_labels: {site: a}\n`,
      good: `${members}monitoring_servers:\n  - host: 10.0.1.3\n`,
    },
  },
  {
    code: 'tiup/wrong-type',
    severity: 'error',
    title: tr('A value of the wrong type'),
    why: tr(
      'TiUP refuses the whole file for a list instead of a value, a map instead of a list, or quotes around a number or a boolean.',
    ),
    sources: [parser],
    example: {
      bad: `${members}tikv_servers:\n  - host: 10.0.1.3\n    port: "20161"\n`,
      good: `${members}tikv_servers:\n  - host: 10.0.1.3\n    port: 20161\n`,
    },
  },
  {
    code: 'tiup/truncated-number',
    severity: 'warning',
    title: tr('A fraction instead of a whole number'),
    why: tr('TiUP silently cuts off the fraction, so the value in force is not the one in the file.'),
    sources: [parser],
    example: {
      bad: `${members}tikv_servers:\n  - host: 10.0.1.3\n    port: 20161.5\n`,
      good: `${members}tikv_servers:\n  - host: 10.0.1.3\n    port: 20161\n`,
    },
  },
  {
    code: 'tiup/port-range',
    severity: 'error',
    title: tr('A port that does not exist'),
    why: tr('Ports are from 1 to 65535; TiUP checks all of them and refuses the file. 0 means the default.'),
    sources: ['pingcap/tiup pkg/cluster/spec/validate.go, portInvalidDetect'],
    example: {
      bad: `${members}tikv_servers:\n  - host: 10.0.1.3\n    port: 201600\n`,
      good: `${members}tikv_servers:\n  - host: 10.0.1.3\n    port: 20160\n`,
    },
  },
  {
    code: 'tiup/missing-host',
    severity: 'error',
    title: tr('An instance without a host'),
    why: tr('TiUP does not know the machine and refuses the file.'),
    sources: ['pingcap/tiup pkg/cluster/spec/validate.go, platformConflictsDetect'],
    example: {
      bad: `${members}tikv_servers:\n  - port: 20161\n`,
      good: `${members}tikv_servers:\n  - host: 10.0.1.3\n    port: 20161\n`,
    },
  },
  {
    code: 'tiup/null-item',
    severity: 'error',
    title: tr('An empty entry in a list of instances'),
    why: tr('TiUP crashes on it with a nil pointer instead of a message.'),
    sources: [parser],
    example: {
      bad: `${members}tikv_servers:\n  - host: 10.0.1.3\n  -\n`,
      good: `${members}tikv_servers:\n  - host: 10.0.1.3\n`,
    },
  },
  {
    code: 'tiup/several-documents',
    severity: 'warning',
    title: tr('More than one document in a topology'),
    why: tr('TiUP reads the first document and silently ignores the rest: those instances are not deployed.'),
    sources: [parser],
    example: {
      bad: `${members}---\ntikv_servers:\n  - host: 10.0.1.3\n`,
      good: `${members}tikv_servers:\n  - host: 10.0.1.3\n`,
    },
  },
  {
    code: 'tiup/ignored-in-scale-out',
    severity: 'information',
    title: tr('Settings that a scale-out file cannot change'),
    why: tr(
      'TiUP deletes `global`, `monitored` and `server_configs` from the file before it reads the rest, and new instances take the running cluster’s.',
    ),
    sources: ['pingcap/tiup pkg/cluster/manager/scale_out.go, ScaleOut'],
    example: {
      bad: `server_configs:\n  tikv: {log.level: warn}\ntikv_servers:\n  - host: 10.0.1.3\n`,
      good: `tikv_servers:\n  - host: 10.0.1.3\n    config: {log.level: warn}\n`,
    },
  },
  {
    code: 'tiup/versions-in-scale-out',
    severity: 'warning',
    title: tr('A version for new instances that holds for all'),
    why: tr(
      '`component_versions` of a scale-out file is merged into the cluster’s own. The new instances start with that version next to others of the old one, and later operations use it for all of them. It is for components with their own versions, such as TiProxy.',
    ),
    sources: ['pingcap/tiup pkg/cluster/manager/scale_out.go, ScaleOut'],
    example: {
      bad: `tikv_servers:\n  - host: 10.0.1.3\ncomponent_versions:\n  tikv: v7.5.0\n`,
      good: `tiproxy_servers:\n  - host: 10.0.1.3\ncomponent_versions:\n  tiproxy: v1.3.0\n`,
    },
  },
];
