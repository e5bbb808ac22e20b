import type { Proposal } from '../../workspace/proposal/proposal';
import { addressesForm } from './addresses';
import type { EditForm } from './edit-form';
import { layoutForm } from './layout';
import { linkForm } from './link';
import { machineForm } from './machine';
import { applicationForm, placeForm, unplacedForm } from './places';
import { roleForm } from './role';
import { tiflashForm } from './tiflash';
import { tiflashS3Form } from './tiflash-s3';

const forms = {
  machine: machineForm,
  role: roleForm,
  place: placeForm,
  unplaced: unplacedForm,
  link: linkForm,
  application: applicationForm,
  layout: layoutForm,
  tiflash: tiflashForm,
  'tiflash-s3': tiflashS3Form,
  addresses: addressesForm,
};

export type EditFormKind = keyof typeof forms;

/** Returns the form of a kind for `subject`, such as `role` for `tikv`. Returns undefined if the proposal has no such part. */
export function editFormOf(proposal: Proposal, kind: string, subject: string): EditForm | undefined {
  return Object.entries(forms).find(([name]) => name === kind)?.[1](proposal, subject);
}
