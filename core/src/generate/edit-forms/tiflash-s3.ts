/** The form that asks for the bucket of TiFlash on S3. */

import { message, tr } from '../../base/messages/message';
import { bucketProblem, defaultS3Nodes, endpointProblem } from '../reshape/tiflash-s3';
import { type EditField, type EditForm, plain, type Typed, typedPairs } from './edit-form';
import { countField } from './hardware-fields';

const messages = {
  title: tr('TiFlash on S3'),
  bucket: tr('Bucket'),
  endpoint: tr('Endpoint'),
  write: tr('Write Nodes'),
  compute: tr('Compute Nodes'),
  propose: tr('Propose'),
};

export function tiflashS3Form(): EditForm {
  const required = (id: 'bucket' | 'endpoint', example: string) => ({
    id,
    label: message(messages[id]),
    value: '',
    placeholder: plain(example),
    isRequired: true,
  });
  const fields: EditField[] = [
    { ...required('bucket', 'orders-lake'), problemOf: bucketProblem },
    { ...required('endpoint', 'https://s3.us-east-1.amazonaws.com'), problemOf: endpointProblem },
    countField('write', message(messages.write), defaultS3Nodes),
    countField('compute', message(messages.compute), defaultS3Nodes),
  ];
  const ids = fields.map(({ id }) => id);
  const stepsOf = (typed: Typed) => [{ edit: ['tiflash-s3', ...typedPairs(typed, ids)].join(' ') }];
  return {
    title: message(messages.title),
    fields,
    submits: [{ id: 'set', label: message(messages.propose), stepsOf }],
  };
}
