/** Cura's UltiMaker Format Package: G-code, a picture and the material profile of each extruder. */
import { z } from 'zod';
import { MAX_TOOLS } from '#shared/domain/files/schema.ts';
import type { Archive } from './archive.ts';
import { isCuraDefault } from './colours.ts';
import { positive, unanimous } from './fields.ts';
import { readGcode } from './gcode.ts';
import type { RawFilament, RawFile } from './raw.ts';
import { bestThumbnail, embeddedImages, MAX_IMAGE_BYTES } from './thumbnails.ts';

export const UFP_GCODE = '3d/model.gcode';

const Text = z.string().optional().catch(undefined);
const Profile = z
  .object({
    fdmmaterial: z.object({
      metadata: z.object({
        name: z.object({ brand: Text, material: Text, color: Text, label: Text }),
        GUID: Text,
        color_code: Text,
      }),
      properties: z.object({ diameter: Text, density: Text }).catch({}),
    }),
  })
  .transform(({ fdmmaterial: { metadata, properties } }) => ({
    guid: metadata.GUID,
    material: metadata.name.material,
    profileName: metadata.name.label,
    colour: metadata.color_code,
    defaultColour: isCuraDefault(metadata.color_code, metadata.name.color, metadata.name.brand),
    diameterMm: positive(properties.diameter),
    density: positive(properties.density),
  }));
type Profile = z.output<typeof Profile>;

/**
 * The profiles that a tool may have used. Only the Griffin flavour names one. Cura packs them in extruder order,
 * but leaves out duplicates and includes extruders that the G-code does not list.
 */
function candidates(
  { guid }: RawFilament,
  position: number,
  toolCount: number,
  profiles: Profile[],
): Profile[] {
  if (guid !== undefined) return profiles.filter((profile) => profile.guid === guid);
  return profiles.length === toolCount ? profiles.slice(position, position + 1) : profiles;
}

export const isUfp = (archive: Archive) => archive.names.includes(UFP_GCODE);

export async function readUfp(archive: Archive): Promise<RawFile> {
  const profiles: Profile[] = [];
  for (const name of archive.names.filter((name) => name.endsWith('.fdm_material')).slice(0, MAX_TOOLS)) {
    const { data } = Profile.safeParse(await archive.xml(name));
    if (data) profiles.push(data);
  }
  const excerpt = await archive.gcode(UFP_GCODE, { needsTail: true });
  const print = readGcode(excerpt);
  const filaments = print.filaments.map((filament, position): RawFilament => {
    const possible = candidates(filament, position, print.filaments.length, profiles);
    const agreed = <Key extends keyof Profile>(key: Key) =>
      unanimous(possible.map((profile) => profile[key])) ?? filament[key];
    return {
      ...filament,
      material: agreed('material'),
      profileName: agreed('profileName'),
      colour: agreed('colour'),
      defaultColour: agreed('defaultColour'),
      diameterMm: agreed('diameterMm'),
      density: agreed('density'),
    };
  });
  const picture = await archive.read('metadata/thumbnail.png', MAX_IMAGE_BYTES);
  const thumbnail = await bestThumbnail([picture, ...embeddedImages(excerpt.head)]);
  return { format: 'ufp', plates: [{ ...print, filaments, index: 1, thumbnail }] };
}
