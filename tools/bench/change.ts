import { change } from '#core/commands/change';
import type { Figure } from './figures';
import { clusterOf, processorMs } from './simulation';

const regions = 10_000_000;

/** From the files to the proved and simulated plan. */
export function measureChange(): Figure[] {
  const today = clusterOf(100, regions);
  const edited = (from: string, to: string) =>
    today.map(({ path, text }) => ({ path, text: text.replace(from, to) }));
  const changes = {
    '12 more': clusterOf(112, regions),
    '12 fewer': clusterOf(88, regions),
    'five replicas': edited('host] }', 'host], replication.max-replicas: 5 }'),
    'an upgrade': edited('v8.1.0', 'v8.5.0'),
  };
  return Object.entries(changes).map(([name, wanted]) => {
    const values = processorMs(() => {
      const answer = change({ today, wanted }, { language: 'en' });
      if (!answer.ok || answer.result.steps.length === 0) throw new Error(`no plan for ${name}`);
    });
    return {
      name: `a plan for 100 stores and 10 million Regions: ${name}, processor time`,
      unit: 'ms',
      aim: 2000,
      values,
    };
  });
}
