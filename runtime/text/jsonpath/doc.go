// Package jsonpath reads the paths that name a place in a JSON value, such as $.order.items[0].sku.
//
// It owns their syntax and tells whether one covers another. It reads no JSON.
package jsonpath
