/** The cluster of the examples on placement: six stores on six machines in three zones. */
import { exampleTopology, grid } from './example';

/** `pd`: further settings of PD, a line each. `labels`: what every store has beside zone and host. */
export const placementCluster = (pd = '', labels = ''): string => `server_configs:
  pd:
    replication.location-labels: [zone, host]
${pd}${exampleTopology({ tikv: grid((zone, n) => `zone: z${zone}, host: h${zone}${n}${labels}`, 3, 2) })}`;

export const policyPath = 'policies.sql';
export const rulePath = 'rules.json';

/** A file of one rule, a field a line. */
export const ruleFile = (fields: Readonly<Record<string, string>>): string => {
  const all = { group_id: '"app"', id: '"a"', role: '"voter"', count: '3', ...fields };
  const lines = Object.entries(all).map(([key, value]) => `    "${key}": ${value}`);
  return `[\n  {\n${lines.join(',\n')}\n  }\n]\n`;
};
