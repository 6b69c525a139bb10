//! A guest that shares no code with the host or the SDK. It emits every second row to all routes, whose relays have the
//! fields of the input and then an I64: the number of the row. Its save is the count of rows.
//!
//! Build with: rustc --edition 2021 --target wasm32-unknown-unknown --crate-type cdylib -O -C lto -C strip=symbols second.rs

use std::sync::Mutex;

struct Guest {
    buffer: Vec<u8>,
    /// The names of the relays, and how many fields the input has.
    routes: Vec<Vec<u8>>,
    width: usize,
    count: u64,
    emit: Vec<u8>,
}

static GUEST: Mutex<Guest> = Mutex::new(Guest { buffer: Vec::new(), routes: Vec::new(), width: 0, count: 0, emit: Vec::new() });

fn with(work: impl FnOnce(&mut Guest) -> usize) -> i32 {
    work(&mut GUEST.lock().unwrap()) as i32
}

/// A place in a FlatBuffer.
#[derive(Clone, Copy)]
struct At<'a>(&'a [u8], usize);

impl<'a> At<'a> {
    fn number(self, size: usize) -> u64 {
        self.0[self.1..][..size].iter().rev().fold(0, |sum, byte| sum << 8 | *byte as u64)
    }
    fn follow(self) -> Self {
        At(self.0, self.1 + self.number(4) as usize)
    }
    fn field(self, id: usize) -> Self {
        let vtable = self.1.wrapping_sub(self.number(4) as usize);
        At(self.0, self.1 + At(self.0, vtable + 4 + 2 * id).number(2) as usize)
    }
    fn child(self, id: usize) -> Self {
        self.field(id).follow()
    }
    fn tables(self) -> impl Iterator<Item = At<'a>> {
        (0..self.number(4) as usize).map(move |i| At(self.0, self.1 + 4 + 4 * i).follow())
    }
}

fn content(message: &[u8]) -> At<'_> {
    At(message, 4).follow().child(1)
}

/// Writes a FlatBuffer from its front. Each part is given the place of the offset that leads to it.
struct Writer(Vec<u8>);

impl Writer {
    fn put(&mut self, at: usize, value: u64, size: usize) {
        self.0[at..][..size].copy_from_slice(&value.to_le_bytes()[..size]);
    }
    /// Makes room whose first four bytes end at a multiple of eight.
    fn room(&mut self, size: usize) -> usize {
        let at = (self.0.len() + 4).next_multiple_of(8) - 4;
        self.0.resize(at + 4 + size, 0);
        at
    }
    fn table<const N: usize>(&mut self, from: usize, ids: [usize; N]) -> [usize; N] {
        let size = 6 + 2 * ids[N - 1];
        let (vtable, table) = (self.room(size), self.room(8 * N));
        self.put(vtable, (size | (4 + 8 * N) << 16) as u64, 4);
        self.put(table, (table - vtable) as u64, 4);
        self.put(from, (table - from) as u64, 4);
        std::array::from_fn(|i| {
            self.put(vtable + 4 + 2 * ids[i], (4 + 8 * i) as u64, 2);
            table + 4 + 8 * i
        })
    }
    /// Returns the place of the first element. The byte behind the last ends a string.
    fn vector(&mut self, from: usize, count: usize, size: usize) -> usize {
        let at = self.room(count * size + 1);
        self.put(at, count as u64, 4);
        self.put(from, (at - from) as u64, 4);
        at + 4
    }
    fn bytes(&mut self, from: usize, bytes: &[u8]) {
        let at = self.vector(from, bytes.len(), 1);
        self.0[at..][..bytes.len()].copy_from_slice(bytes);
    }
    /// Writes a vector of numbers, or of structs that each have several.
    fn numbers(&mut self, from: usize, numbers: &[u64], each: usize) {
        let at = self.vector(from, numbers.len() / each, 8 * each);
        numbers.iter().enumerate().for_each(|(i, number)| self.put(at + 8 * i, *number, 8));
    }
}

/// Appends a message of Arrow to a stream.
fn arrow(stream: &mut Vec<u8>, kind: u64, body: &[u64], header: impl FnOnce(&mut Writer, usize)) {
    let mut w = Writer(vec![0; 4]);
    let [version, tag, content, size] = w.table(0, [0, 1, 2, 3]);
    for (at, value) in [(version, 4), (tag, kind), (size, 8 * body.len() as u64)] {
        w.put(at, value, 8);
    }
    header(&mut w, content);
    w.0.resize(w.0.len().next_multiple_of(8), 0);
    stream.extend([u32::MAX, w.0.len() as u32].iter().flat_map(|n| n.to_le_bytes()).chain(w.0));
    stream.extend(body.iter().flat_map(|n| n.to_le_bytes()));
}

/// Returns a stream with one column of I64.
fn pool(values: &[u64]) -> Vec<u8> {
    let (mut stream, rows) = (Vec::new(), values.len() as u64);
    arrow(&mut stream, 1, &[], |w, from| {
        let [fields] = w.table(from, [1]);
        let first = w.vector(fields, 1, 4);
        let [name, tag, kind, children] = w.table(first, [0, 2, 3, 5]);
        w.bytes(name, b"");
        w.vector(children, 0, 4);
        let [bits, signed] = w.table(kind, [0, 1]);
        [(tag, 2), (bits, 64), (signed, 1)].into_iter().for_each(|(at, value)| w.put(at, value, 8));
    });
    arrow(&mut stream, 3, values, |w, from| {
        let [length, nodes, buffers] = w.table(from, [0, 1, 2]);
        w.put(length, rows, 8);
        w.numbers(nodes, &[rows, 0], 2);
        w.numbers(buffers, &[0, 0, 0, 8 * rows], 2);
    });
    stream.extend([255, 255, 255, 255, 0, 0, 0, 0]);
    stream
}

impl Guest {
    fn output(&self, kept: &[u64], numbers: &[u64], mut dropped: &[u64]) -> Vec<u8> {
        let mut w = Writer(b"\0\0\0\0\0\0\0\0NVWX".to_vec());
        let [tag, content] = w.table(4, [0, 1]);
        w.put(tag, 3, 1);
        let [generated, routed] = w.table(content, [0, 1]);
        w.bytes(generated, &pool(numbers));
        let routed = w.vector(routed, self.routes.len(), 4);
        for (i, route) in self.routes.iter().enumerate() {
            let [relay, columns, sidecar] = w.table(routed + 4 * i, [0, 1, 2]);
            w.bytes(relay, route);
            let columns = w.vector(columns, self.width + 1, 4);
            for column in 0..=self.width {
                let [origin, index] = w.table(columns + 4 * column, [0, 1]);
                if column < self.width { w.put(index, column as u64, 4) } else { w.put(origin, 1, 1) }
            }
            let [rows, acknowledged, failed, refused] = w.table(sidecar, [0, 1, 2, 3]);
            let rows = w.vector(rows, kept.len(), 4);
            for (row, token) in kept.iter().enumerate() {
                let [tokens, source] = w.table(rows + 4 * row, [0, 1]);
                w.numbers(tokens, &[*token], 1);
                w.put(source, *token, 8);
            }
            let set = w.vector(acknowledged, 1, 4);
            let [tokens] = w.table(set, [0]);
            w.numbers(tokens, std::mem::take(&mut dropped), 1); // only the first route decides them
            w.vector(failed, 0, 4);
            w.vector(refused, 0, 4);
        }
        w.put(0, w.0.len() as u64 - 4, 4);
        w.0
    }
}

macro_rules! export {
    ($($name:ident($($parameter:ident: $kind:ty),*) $work:expr;)*) => {
        $(#[no_mangle] pub extern "C" fn $name($($parameter: $kind),*) -> i32 { with($work) })*
    };
}

export! {
    nervix_alloc(size: usize) |g| {
        g.buffer = vec![0; size];
        g.buffer.as_ptr() as usize
    };
    nervix_buffer_ptr() |g| g.buffer.as_ptr() as usize;
    nervix_init(_at: usize, _size: usize) |g| {
        let init = content(&g.buffer);
        g.width = init.child(3).child(1).number(4) as usize;
        g.routes = init.child(4).tables().map(|schema| schema.child(0)).map(|name| name.0[name.1 + 4..][..name.number(4) as usize].to_vec()).collect();
        0
    };
    nervix_process_batch(_at: usize, _size: usize) |g| {
        let (mut kept, mut numbers, mut dropped) = (vec![], vec![], vec![]);
        for token in content(&g.buffer).child(1).child(0).tables().map(|row| row.field(1).number(8)) {
            g.count += 1;
            if g.count % 2 == 0 {
                kept.push(token);
                numbers.push(g.count);
            } else {
                dropped.push(token);
            }
        }
        g.emit = g.output(&kept, &numbers, &dropped);
        0
    };
    nervix_on_timeout(_handle: i64) |_| 0;
    nervix_flush() |_| 0;
    nervix_read_emit() |g| {
        g.buffer = std::mem::take(&mut g.emit);
        g.buffer.len()
    };
    nervix_dump_state() |g| {
        g.buffer = g.count.to_le_bytes().to_vec();
        8
    };
    nervix_load_state(_at: usize, _size: usize) |g| {
        g.count = At(&g.buffer, 0).number(8);
        0
    };
}
