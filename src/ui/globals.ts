/**
 * Global styles and polyfills. The site and the embed import this before any component, so that components' styles
 * override these.
 */
import './fonts.css';
import './tokens.css';
import './base.css';
import './blocks.css';
import './widgets.css';
import './panels.css';
import './css-zoom-rect-patch';
import { tolerateTranslation } from './tolerate-translation';

if (typeof document !== 'undefined') tolerateTranslation(document);
