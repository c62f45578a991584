/** Whether printers are shown as tiles, a list or their cameras, and in which order. The browser remembers it. */
import { create } from 'zustand';
import { persist } from 'zustand/middleware';
import { toggleSort } from '../../../lib/sorting.ts';
import type { PrinterColumn, PrinterOrder } from './list-selectors.ts';

export const PRINTER_VIEWS = ['cards', 'list', 'cameras'] as const;

type PrinterView = Readonly<{
  view: (typeof PRINTER_VIEWS)[number];
  order: PrinterOrder;
  /** Tiles keep their places in the rack, instead of the most urgent coming first. */
  inRack: boolean;
}>;

export const usePrinterView = create<PrinterView>()(
  persist(
    (): PrinterView => ({ view: 'cards', order: { column: 'state', descending: false }, inRack: false }),
    {
      name: 'printraft.printerView',
    },
  ),
);

export function sortBy(column: PrinterColumn): void {
  usePrinterView.setState(({ order }) => ({ order: toggleSort(order, column) }));
}
