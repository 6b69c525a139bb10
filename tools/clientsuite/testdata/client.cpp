// A small client of Nervix, over a WebSocket to this machine. It follows generated/reference/clients.md.
//
//   flatc --cpp generated/session/session.fbs
//   g++ -std=c++17 -I. -o client client.cpp
//   PASSWORD=... ./client PORT FINGERPRINT USER DOMAIN BATCHES STATEMENT...
//
// It runs the statements and prints their lines to standard error. Then it writes so many batches of its
// subscriptions to standard output, each as an Arrow stream. It follows no redirect, and does not reconnect.
#include <arpa/inet.h>
#include <sys/socket.h>

#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <iostream>
#include <random>
#include <stdexcept>
#include <string>
#include <vector>

#include "session_generated.h"

using namespace nervix::session;
using Bytes = std::vector<uint8_t>;

std::random_device entropy;

// Socket is as much of a WebSocket as this client needs. Any library for WebSocket or gRPC can take its place.
class Socket {
 public:
  explicit Socket(const std::string& port) : descriptor(socket(AF_INET, SOCK_STREAM, 0)) {
    sockaddr_in address{AF_INET, htons(std::stoi(port)), {htonl(INADDR_LOOPBACK)}, {}};
    if (connect(descriptor, reinterpret_cast<sockaddr*>(&address), sizeof address) != 0) throw std::runtime_error("cannot connect");
    std::string key, answer;
    while (key.size() < 21) key += 'a' + entropy() % 26;
    std::string request = "GET /session HTTP/1.1\r\nHost: 127.0.0.1:" + port + "\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n" +
                          "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: " + key + "A==\r\nSec-WebSocket-Protocol: nervix.session\r\n\r\n";
    write({request.begin(), request.end()});
    while (answer.find("\r\n\r\n") == std::string::npos) answer += number(1);
    if (answer.rfind("HTTP/1.1 101", 0) != 0) throw std::runtime_error(answer);
  }

  void send(const Bytes& payload, uint8_t opcode = binary) {
    size_t size = payload.size();
    int more = size < 126 ? 0 : size < 65536 ? 2 : 8;
    Bytes out{uint8_t(0x80 | opcode), uint8_t(0x80 | (more == 0 ? size : more == 2 ? 126 : 127))};
    while (more-- > 0) out.push_back(size >> 8 * more);
    size_t mask = out.size();
    for (int i = 0; i < 4; i++) out.push_back(entropy());
    for (size_t i = 0; i < size; i++) out.push_back(payload[i] ^ out[mask + i % 4]);
    write(out);
  }

  Bytes receive() {
    for (Bytes message;;) {
      uint64_t head = number(1), size = number(1), opcode = head & 0x0f;
      Bytes part = read(size < 126 ? size : number(size == 126 ? 2 : 8));
      if (opcode == ping) send(part, pong);
      if (opcode > binary) continue;
      message.insert(message.end(), part.begin(), part.end());
      if (head & 0x80) return message;
    }
  }

 private:
  static constexpr uint8_t binary = 2, ping = 9, pong = 10;
  int descriptor;

  void write(const Bytes& bytes) {
    if (::send(descriptor, bytes.data(), bytes.size(), 0) != ssize_t(bytes.size())) throw std::runtime_error("the connection is lost");
  }

  Bytes read(size_t size) {
    Bytes bytes(size);
    if (size > 0 && recv(descriptor, bytes.data(), size, MSG_WAITALL) != ssize_t(size)) throw std::runtime_error("the connection is lost");
    return bytes;
  }

  uint64_t number(size_t size) {
    uint64_t value = 0;
    for (uint8_t byte : read(size)) value = value << 8 | byte;
    return value;
  }
};

// newReference returns a UUID of version 7.
std::string newReference() {
  using namespace std::chrono;
  unsigned long long now = duration_cast<milliseconds>(system_clock::now().time_since_epoch()).count();
  char text[40];
  std::snprintf(text, sizeof text, "%08x-%04x-7%03x-%04x-%04x%08x", unsigned(now >> 16), unsigned(now & 0xffff), entropy() & 0xfff,
                0x8000 | (entropy() & 0x3fff), entropy() & 0xffff, entropy());
  return text;
}

void fail(const Failure* failure) {
  if (failure) throw std::runtime_error(failure->code()->str() + ": " + failure->message()->str());
}

class Session {
 public:
  // batches counts those that were written.
  int batches = 0;

  Session(const std::string& port, const std::string& hex, const char* user, const char* password) : socket(port) {
    Bytes fingerprint;
    for (size_t i = 0; i < hex.size(); i += 2) fingerprint.push_back(std::stoi(hex.substr(i, 2), nullptr, 16));
    send(++last, CreateAuthenticateDirect(builder, &fingerprint, user, password, "client.cpp"));
    if (auto refused = next()->report_as_Refused()) fail(refused->failure());
  }

  void execute(const char* domain, const char* text) {
    send(++last, CreateExecuteDirect(builder, newReference().c_str(), text, domain));
    const CommandResult* result = nullptr;
    while (!result) result = next()->report_as_CommandResult();
    if (result->disposition() != Disposition_Completed) fail(result->failures()->Get(0));
    if (result->lines()) {
      for (auto line : *result->lines()) std::cerr << line->str() << '\n';
    }
  }

  // next handles what comes unasked. The event is valid until the next call.
  const Event* next() {
    frame = socket.receive();
    flatbuffers::Verifier verifier(frame.data(), frame.size());
    const Event* event = VerifyFrameBuffer(verifier) ? GetFrame(frame.data())->body_as_Event() : nullptr;
    if (!event) throw std::runtime_error("the server sent no event");
    if (auto bye = event->report_as_Bye()) fail(bye->failure());
    if (auto closed = event->report_as_SubscriptionClosed()) fail(closed->failure());
    if (auto rows = event->report_as_SubscriptionRows()) {
      std::cout.write(reinterpret_cast<const char*>(rows->arrow()->data()), rows->arrow()->size()).flush();
      batches++;
      send(0, CreateCredit(builder, rows->subscription(), 1));
    }
    return event;
  }

  void close() {
    send(0, CreateClose(builder));
    while (!next()->report_as_Bye()) continue;
  }

 private:
  Socket socket;
  flatbuffers::FlatBufferBuilder builder;
  Bytes frame;
  uint64_t last = 0;

  template <typename T>
  void send(uint64_t id, flatbuffers::Offset<T> action) {
    auto request = CreateRequest(builder, id, ActionTraits<T>::enum_value, action.Union());
    FinishFrameBuffer(builder, CreateFrame(builder, Body_Request, request.Union()));
    socket.send({builder.GetBufferPointer(), builder.GetBufferPointer() + builder.GetSize()});
    builder.Clear();
  }
};

int main(int count, char** arguments) try {
  if (count < 6) throw std::runtime_error("usage: client PORT FINGERPRINT USER DOMAIN BATCHES STATEMENT...");
  const char* password = std::getenv("PASSWORD");
  Session session(arguments[1], arguments[2], arguments[3], password ? password : "");
  for (int i = 6; i < count; i++) session.execute(arguments[4], arguments[i]);
  while (session.batches < std::stoi(arguments[5])) session.next();
  session.close();
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
