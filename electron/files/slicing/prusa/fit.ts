/**
 * Finds a plate that can be printed. How far supports spread is known only once they have been sliced, so each slice is
 * checked, and a faulty one gives the measurements for the next.
 */
import { type Outline, reachOf, type Vector } from '../../slicer/hull.ts';
import type { Outlines } from '../../usage/outlines.ts';
import { arrange, isWithin, type Layout, type Room, type Shape, toBed } from '../layout.ts';
import { sliceError } from '../program.ts';
import type { PlateSettings } from '../slicer.ts';

/** What came of a layout. `hasConflict` if the slicer said that paths cross, or crashed after writing them, as it then does. */
type Trial = Readonly<{ outlines: Outlines; hasConflict: boolean }>;

type Fitting<T extends Trial> = Readonly<{
  /** The model's, from above. */
  outline: Outline;
  settings: Pick<PlateSettings, 'distanceMm' | 'leastDistanceMm' | 'rimMm' | 'hasSupports'>;
  room: Room;
  copies: number;
  slice: (layout: Layout) => Promise<T>;
}>;

/** Room for supports, if the copies can spare it. That saves slicing again. */
const SUPPORT_GUESSES_MM = [12, 8, 4, 2];
/** Copies move closer than the profile says only if the plate then takes this many times as many. */
const WORTH_CROWDING = 1.2;
/** Between the centre lines of two copies' supports. */
const CLEARANCE_MM = 1;
/** For each further slice, what is added to the measurements, and the share of the copies that it may have. */
const RETRIES = [
  { slackMm: 0.2, share: 1 },
  { slackMm: 2, share: 0.8 },
  { slackMm: 2, share: 0 },
];

const opposite = ([x, y]: Vector): Vector => [-x, -y];
const widthOf = (reach: Shape['reach'], direction: Vector) => reach(direction) + reach(opposite(direction));

function guess(outline: Outline, distanceMm: number, rimMm: number, supportsMm: number): Shape {
  const reach = (direction: Vector) => reachOf(outline, direction);
  return {
    reach: (direction) => reach(direction) + supportsMm + rimMm,
    pitch: (direction) => widthOf(reach, direction) + Math.max(distanceMm, 2 * supportsMm),
  };
}

/** All copies are alike, so each reaches as far beyond its origin as the plate does beyond the outermost origin. */
function measure(bare: Shape, { isTurned, places }: Layout, outlines: Outlines, slackMm: number): Shape {
  const beyond = (outline: Outline) => (direction: Vector) => {
    const onBed = toBed(direction, isTurned);
    return reachOf(outline, onBed) - reachOf(places, onBed) + slackMm;
  };
  return {
    reach: (direction) => Math.max(bare.reach(direction), beyond(outlines.whole)(direction)),
    pitch: (direction) =>
      Math.max(bare.pitch(direction), widthOf(beyond(outlines.bodies), direction) + CLEARANCE_MM),
  };
}

/** The first layout. Null if not even the bare model fits. */
function firstLayout({ outline, settings, room, copies }: Fitting<Trial>, bare: Shape): Layout | null {
  const { distanceMm, leastDistanceMm, rimMm, hasSupports } = settings;
  const withSupports = (mm: number) => arrange(guess(outline, distanceMm, rimMm, mm), room, copies);
  const tight = withSupports(0);
  if (tight.places.length === 0) {
    // The skirt goes around the first layer, which may be smaller than the outline.
    const single = arrange(bare, room, 1);
    return single.places.length > 0 ? single : null;
  }
  const wanted = tight.places.length * WORTH_CROWDING;
  if (leastDistanceMm < distanceMm && copies >= wanted) {
    const crowded = arrange(guess(outline, leastDistanceMm, rimMm, 0), room, copies);
    if (crowded.places.length >= wanted) return crowded;
  }
  const roomy = (hasSupports ? SUPPORT_GUESSES_MM : []).values().map(withSupports);
  return roomy.find(({ places }) => places.length === tight.places.length) ?? tight;
}

/** Resolves with the first slice that lies in the room and has no conflict. Rejects with SliceError if not even one copy does. */
export async function fitPlate<T extends Trial>(fitting: Fitting<T>): Promise<T> {
  const { outline, settings, room, copies, slice } = fitting;
  const bare = guess(outline, settings.distanceMm, 0, 0);
  let layout = firstLayout(fitting, bare);
  if (layout === null) throw sliceError('tooLarge');
  for (const retry of [...RETRIES, null]) {
    const trial = await slice(layout);
    const isInside = isWithin(trial.outlines.whole, room);
    if (isInside && !trial.hasConflict) return trial;
    const count: number = layout.places.length;
    if (isInside && count === 1) throw sliceError('badOutput');
    if (retry === null) break;
    const most = retry.share === 1 ? copies : Math.max(1, Math.floor(count * retry.share));
    layout = arrange(measure(bare, layout, trial.outlines, retry.slackMm), room, most);
    if (layout.places.length === 0) break;
  }
  throw sliceError('offBed');
}
