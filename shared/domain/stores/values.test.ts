import { expect, it } from 'vitest';
import { decodeEntities, keptValues, parseOptions } from './values.ts';

const read = (text: string) =>
  keptValues(parseOptions(text)).map(({ option, value }) => `${option}=${value}`);

it.each([
  ['Size:Large,Personalization:Jo', ['Size=Large', 'Personalization=Jo']],
  ['Personalization:Line 1: Jo,Line 2:Max,Pack:10', ['Personalization=Line 1: Jo,Line 2:Max,Pack:10']],
  ['Personalization:Rex\r\n555 0142 99', ['Personalization=Rex\n555 0142 99']],
  ['Name on tag:Jo, born: May,Font:Script', ['Name on tag=Jo, born: May', 'Font=Script']],
  ['Colour: Red | Your text: A, b: c | Size: L', ['Colour=Red', 'Your text=A, b: c', 'Size=L']],
  ['Size:1,5 cm,Scale:1:64', ['Size=1,5 cm', 'Scale=1:64']],
  ['Text:No', ['Text=No']],
  ['Add engraving:No thanks,Size:L', ['Size=L']],
  ['Phone:iPhone 15', ['Phone=iPhone 15']],
  ['Phone:+49 171 2345678,E-Mail:a@b.de,Address:1 Lane, Town: X', ['Phone=', 'E-Mail=', 'Address=']],
  ['Note to seller:Ring me, PS: at home', ['Note to seller=']],
  ['Gift message:Dear Jo, love: Mum,Size:L', ['Gift message=', 'Size=L']],
  ['Name:J\u202eo\u0000', ['Name=Jo']],
])('reads %j', (text, values) => {
  expect(read(text)).toEqual(values);
});

it('decodes entities once', () => {
  expect(decodeEntities('Jo&#39;s &amp;lt; &#x1F431; &what;')).toBe("Jo's &lt; 🐱 &what;");
});
