import { z } from 'zod';
import { BY_IDS, dialog, recordDialog } from '../../components/define-dialog.tsx';
import { CreateProduct, EditProduct } from './product-forms.tsx';
import { CountPart, CountProduct } from './stock-forms.tsx';

export const PRODUCT_DIALOGS = {
  'product.create': dialog(CreateProduct, { sku: z.string().optional(), parts: BY_IDS.ids.optional() }),
  'product.edit': recordDialog('product', EditProduct),
  'product.count': recordDialog('product', CountProduct),
  'part.count': recordDialog('part', CountPart),
};
