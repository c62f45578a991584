/** Copies the geometry of a STEP file (ISO 10303-21). Only a slicer can turn that into triangles. */
import { SlicedFileError } from '../slicer/errors.ts';
import { type Chunks, scanTokens } from './tokens.ts';

const MAX_BYTES = 250_000_000;
/** A comment, a string, or other text. As in the slicers' reader, only a quote before `,` or `)` ends a string. */
const TOKEN = /\/\*[^]*?(?:\*\/|$)|'(?:[^']+|''|'(?!\s*[,)]))*'?|[^'/;]+|[/;]/g;
/** With no way to write a comment or a link, any reader sees the same empty strings as we do. */
const ENTITY = /^#\d+=[\w#(),.$*+!"'-]+$/;
const HEADER = `ISO-10303-21;
HEADER;
FILE_DESCRIPTION((''),'2;1');
FILE_NAME('','',(''),(''),'','PrintRaft','');
FILE_SCHEMA(('AUTOMOTIVE_DESIGN'));
ENDSEC;
DATA;
`;
const END = 'END-ISO-10303-21';

/**
 * Passes on the text of a copy that has only the entities, with every string emptied. A name could carry G-code into the
 * slicer's output, or make it read another file.
 */
export async function copyStep(chunks: Chunks, size: number, write: (text: string) => void): Promise<void> {
  if (size > MAX_BYTES) throw new SlicedFileError('tooComplex');
  const seen = { section: '', statement: '', entities: 0 };
  write(HEADER);
  await scanTokens(chunks, TOKEN, ([token]) => {
    if (token.startsWith('/*') || seen.section === END) return;
    if (token !== ';') {
      seen.statement += token.startsWith("'") ? "''" : token.replace(/\s+/g, '');
      return;
    }
    const { statement, section } = seen;
    seen.statement = '';
    if (/^DATA\b/.test(statement)) seen.section = 'DATA';
    else if (statement === 'ENDSEC' || statement === END) seen.section = statement;
    else if (section === 'DATA') {
      if (!ENTITY.test(statement)) throw new SlicedFileError('damaged');
      seen.entities++;
      write(`${statement};\n`);
    }
  });
  if (seen.section !== END) throw new SlicedFileError('truncated');
  if (seen.entities === 0) throw new SlicedFileError('noShape');
  write(`ENDSEC;\n${END};\n`);
}
