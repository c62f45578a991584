/** People enter prices, often long after they were needed, and change them. */
import type { CommandInput } from '#shared/domain/commands.ts';
import { PRINTERS, SPOOL_KG } from './catalogue.ts';
import { type Action, type Deed, pickFrom, type Scene } from './deed.ts';
import { FEE_PER_ORDER_CENTS } from './money.ts';
import type { Colour } from './piles.ts';
import { PRICE_NAMES, type PriceName } from './world.ts';

const filament =
  (colour: Colour) =>
  (cents: number): CommandInput => ({
    type: 'batch',
    commands: PRINTERS.map((id) => ({
      type: 'spool.edit',
      id: `${id}-${colour}`,
      priceCents: cents * SPOOL_KG,
    })),
  });

/** Each has some likely prices, and the command that enters one. */
const PRICES: Readonly<Record<PriceName, readonly [readonly number[], (price: number) => CommandInput]>> = {
  Black: [[1_999, 2_350], filament('Black')],
  Pink: [[2_499, 3_100], filament('Pink')],
  machine: [[25, 70], (hourlyRateCents) => ({ type: 'settings.edit', hourlyRateCents })],
  power: [[28, 35], (cents) => ({ type: 'settings.edit', electricityCentsPerMwh: cents * 1_000 })],
  labour: [[1_200, 1_800], (labourRateCents) => ({ type: 'settings.edit', labourRateCents })],
  magnet: [[350, 499], (priceCents) => ({ type: 'part.edit', id: 'magnet', bought: { priceCents } })],
  mailer: [[1_099, 1_500], (priceCents) => ({ type: 'part.edit', id: 'mailer', bought: { priceCents } })],
  postage: [[349, 420], (postageCents) => ({ type: 'settings.edit', postageCents })],
  fee: [
    [3, 7],
    (percent) => ({
      type: 'settings.edit',
      storeFees: [{ store: 'woocommerce', percent, perOrderCents: FEE_PER_ORDER_CENTS }],
    }),
  ],
};

/** A first price reaches back to everything that had none. A later one is only for what comes next. */
export function setPrice({ world, random }: Scene, name: PriceName): Deed {
  const [likely, enter] = PRICES[name];
  const price = random.pick(likely.filter((other) => other !== world.prices[name]));
  const isFirst = world.firstPrices[name] === null;
  return {
    events: [isFirst ? 'price entered late' : 'price change'],
    command: enter(price),
    kind: isFirst ? 'correction' : 'event',
    isFinal: true,
    happen() {
      world.prices = { ...world.prices, [name]: price };
      if (isFirst) world.firstPrices = { ...world.firstPrices, [name]: price };
    },
  };
}

/** Nothing says which price a print has if it changes meanwhile, so it does not. */
const enterPrice: Action = (scene) => {
  const { prints, prices } = scene.world;
  const name = scene.random.pick(PRICE_NAMES);
  const isInUse =
    PRICE_NAMES.indexOf(name) <= PRICE_NAMES.indexOf('power') &&
    prints.some(({ place }) => place === 'printing');
  return isInUse && prices[name] !== null ? null : setPrice(scene, name);
};

const enterPostage: Action = ({ world, random }) => {
  const order = pickFrom(random, world.orders);
  const parcel = order?.parcels.at(-1);
  if (!order || !parcel) return null;
  const postageCents = random.between(200, 900);
  return {
    events: ['postage entered'],
    command: { type: 'order.setPostage', id: order.id, postageCents },
    kind: 'correction',
    happen: () => (parcel.postageCents = postageCents),
  };
};

export const PRICE_ACTIONS = [
  [3, enterPrice],
  [1, enterPostage],
] as const;
