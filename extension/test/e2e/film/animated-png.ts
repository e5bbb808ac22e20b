/** Joins screenshots into an animated PNG (APNG). A viewer without animation shows the first frame. */

import { crc32 } from 'node:zlib';

export interface Frame {
  readonly png: Buffer;
  /** How long the frame is shown. */
  readonly ms: number;
}

const signatureBytes = 8;

/** Returns an endless animation of frames that have the same size and colour type. */
export function animatedPng(frames: readonly Frame[]): Buffer {
  const first = frames[0]?.png ?? Buffer.of();
  const header = dataOf(first, 'IHDR');
  let sequence = 0;
  const chunks = frames.flatMap(({ png, ms }, index) => {
    if (!dataOf(png, 'IHDR').equals(header))
      throw new Error(`Frame ${index} has another size or colour type.`);
    const pixels = dataOf(png, 'IDAT');
    const [size, offset, delay] = [header.subarray(0, 8), words(0, 0), words(ms * 0x10000 + 1000)];
    return [
      chunk('fcTL', words(sequence++), size, offset, delay, Buffer.of(0, 0)),
      index === 0 ? chunk('IDAT', pixels) : chunk('fdAT', words(sequence++), pixels),
    ];
  });
  const start = [
    first.subarray(0, signatureBytes),
    chunk('IHDR', header),
    chunk('acTL', words(frames.length, 0)),
  ];
  return Buffer.concat([...start, ...chunks, chunk('IEND')]);
}

/** Returns the data of all chunks of one type. A chunk has its length, its type, its data and a checksum. */
function dataOf(png: Buffer, type: string): Buffer {
  const parts: Buffer[] = [];
  for (let at = signatureBytes; at < png.length; at += 12 + png.readUInt32BE(at))
    if (png.toString('latin1', at + 4, at + 8) === type)
      parts.push(png.subarray(at + 8, at + 8 + png.readUInt32BE(at)));
  return Buffer.concat(parts);
}

function chunk(type: string, ...data: Buffer[]): Buffer {
  const body = Buffer.concat([Buffer.from(type), ...data]);
  return Buffer.concat([words(body.length - type.length), body, words(crc32(body))]);
}

/** Encodes numbers in 32 bits each, with the high byte first. */
function words(...values: number[]): Buffer {
  const bytes = Buffer.alloc(4 * values.length);
  for (const [index, value] of values.entries()) bytes.writeUInt32BE(value, 4 * index);
  return bytes;
}
