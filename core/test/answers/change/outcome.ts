import { render } from '#core/base/messages/message';
import { change } from '#core/commands/change';

/** The commands and risks of the plan, the reasons of a refusal, or the problem with the files. */
export function outcome(from: string, to: string, [oldSql, newSql] = ['', '']): string {
  const files = (text: string, sql: string) => [
    ...(sql ? [{ path: 'policies.sql', text: sql }] : []),
    { path: 'topology.yaml', text },
    { path: 'topology.plan.yaml', text: 'workload: { data: 50 GB }\n' },
  ];
  const answer = change({ today: files(from, oldSql), wanted: files(to, newSql) }, { language: 'en' });
  if (!answer.ok) return `unusable: ${render(answer.problem, 'en')}`;
  const { ok, steps, refused, risks } = answer.result;
  return ok
    ? `plan: ${steps
        .flatMap(({ commands }) => commands)
        .concat(risks)
        .join(' ')
        .replaceAll('\n', ' ')}`
    : `refused: ${refused.map(({ reason }) => reason).join(' ')}`;
}
