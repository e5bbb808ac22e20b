import type { Region } from '../../engines/placement/model/region';
import type { Census } from '../diagnosis/census';
import type { Supposed } from './supposed';

/** Regions that were laid out are numbered: an example gets the id that the dump has for it, or none. */
export function withExamples({ whole: { regions }, layout }: Supposed, census: Census): Census {
  const idOf = ({ id, startKey }: Region): number => {
    if (regions === undefined || !layout.isDumped) return 0;
    const found = regions.at(Math.floor(((id - 0.5) * regions.count) / layout.regions.length));
    return found?.startKey === startKey ? found.id : 0;
  };
  const stuck = census.stuck.map((group) => {
    return { ...group, example: { ...group.example, id: idOf(group.example) } };
  });
  return { ...census, stuck };
}
