/** What `size` says of its model of CPU and latency, and of what measurements changed in it. */

import { type Message, message } from '../../base/messages/message';
import type { Interval } from '../../base/units/quantity';
import { printFigure, printFigureInterval } from '../../engines/formula/derivation';
import type { Sheet } from '../../engines/formula/sheet';
import { assumed } from '../../model/sizing/assumptions';
import type { Subject } from '../../model/sizing/subject';

/** `sheet`: of the physical profile. */
export function computeNotes(subject: Subject, sheet: Sheet): Message[] {
  const { plan, workload } = subject;
  if (plan === undefined) return [];
  const { tidbCpu, tikvCpu } = plan.observed;
  const wanted = plan.objectives.p99?.value;
  const notes: Message[] = [];
  if (workload.knowsQueries && (tidbCpu === undefined || tikvCpu === undefined))
    notes.push(message(assumed.statements));
  if (tidbCpu !== undefined) notes.push(...correction(sheet, 'TiDB'));
  if (tikvCpu !== undefined) notes.push(...correction(sheet, 'TiKV'));
  const latency = subject.application?.areLeadersNear ? assumed.nearLatency : assumed.latency;
  return wanted === undefined || !workload.knowsQueries ? notes : [...notes, message(latency)];
}

function correction(sheet: Sheet, role: 'TiDB' | 'TiKV'): Message[] {
  const modelled = sheet.value(`${role.toLowerCase()}_cores_modelled`);
  const measured = sheet.value(`${role.toLowerCase()}_cores_needed`);
  if (!modelled?.mid || !measured?.mid) return [];
  const width = ({ low, mid, high }: Interval) => Math.round((50 * (high - low)) / mid);
  return [
    message(assumed.measuredCpu, {
      role,
      measured: printFigureInterval(measured, 'count'),
      modelled: printFigure(modelled.mid, 'count'),
      before: width(modelled),
      after: width(measured),
    }),
  ];
}
